# what: In every family, an import that exceeds --memory or ulimit -v is refused and rolled back.
# source: docs/reference/limits.md, "Memory"
# build: optimized
"$PYTHON" - <<'END'
import os, resource, subprocess
with open("big.csv", "w") as file:
    file.write("id,name,price,day\n")
    file.writelines(f"{i},name {i} {os.urandom(150).hex()},{i % 1000}.5,2020-01-{i % 28 + 1:02}\n" for i in range(800000))
with open("small.csv", "w") as file:
    file.write("id,name,price,day\n1,first,1.5,2020-01-01\n")
def limit():
    resource.setrlimit(resource.RLIMIT_AS, (350 << 20, 350 << 20))
for options in [["--memory", "100MB"], []]:
    for family in "sql doc kv cql cypher search stream queue".split():
        name = str.title if family == "cypher" else str
        lines = [r"\import small.csv", r"\import big.csv", rf"\export {name('small')} to kept.csv", rf"\export {name('big')} to left.csv"]
        done = subprocess.run(["loupe", family, "--keep-going", *options, *(word for line in lines for word in ("-c", line))],
                              capture_output=True, text=True, preexec_fn=None if options else limit)
        is_refused = "out of memory" in done.stderr or family == "search" and "circuit_breaking_exception" in done.stderr
        assert done.returncode == 1 and is_refused and "rolled back" not in done.stderr, (family, options, done)
        assert "first" in open("kept.csv").read(), (family, options, done)
        assert not os.path.exists("left.csv") or "name 1 " not in open("left.csv").read(), (family, options)
        os.remove("kept.csv")
    peak = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10
    assert not options or peak < 110, f"an import took {peak} MB"
END
