# what: \compare off frees the copies of the data.
# source: docs/reference/compare.md
"$PYTHON" - <<'END'
import os, subprocess, sys

def peak(count):
    with open("script.txt", "w") as script:
        print(*['sql', 'CREATE TABLE t AS SELECT g, repeat(md5(g::text), 10) FROM generate_series(1, 3000) g;'], *['\\compare default vs serializable', 'SELECT 1;', '\\compare off'] * count, sep="\n", file=script)
    _, status, usage = os.wait4(subprocess.Popen(["loupe", "run", "script.txt"], stdout=subprocess.DEVNULL).pid, 0)
    assert status == 0
    return usage.ru_maxrss // 1024

few, many = peak(2), peak(14)
print(f"{few} MB after 2 comparisons, {many} MB after 14")
sys.exit(many > 1.5 * few + 10)
END
