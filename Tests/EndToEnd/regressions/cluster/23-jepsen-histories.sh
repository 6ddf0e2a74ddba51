# what: loupe histories reads histories as Jepsen writes them: a read of an overwritten value is not linearizable
# source: the history.edn of Jepsen, Knossos and Elle
cat > history.edn <<'END'
{:type :invoke, :f :write, :value 1, :process 0, :time 10, :index 0}
{:type :ok, :f :write, :value 1, :process 0, :time 20, :index 1}
{:type :invoke, :f :write, :value 2, :process 0, :time 30, :index 2}
{:type :ok, :f :write, :value 2, :process 0, :time 40, :index 3}
{:type :info, :f :start, :value nil, :process :nemesis, :time 45, :index 4}
{:type :invoke, :f :read, :value nil, :process 1, :time 50, :index 5}
{:type :ok, :f :read, :value 1, :process 1, :time 60, :index 6}
END
loupe histories history.edn > out.txt 2>&1; head -n 2 out.txt
grep -Eq '"linearizable": ?false' out.txt
