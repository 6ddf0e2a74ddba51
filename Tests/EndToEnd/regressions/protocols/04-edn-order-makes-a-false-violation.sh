# what: a read that returns the written map with its elements in another order is not a violation
# source: the EDN specification, "Equality": maps and sets are unordered
cat >history.edn <<'END'
{:type :invoke, :f :write, :value {:owner "ann", :seat 4}, :process 0}
{:type :ok, :f :write, :value {:owner "ann", :seat 4}, :process 0}
{:type :invoke, :f :read, :value nil, :process 1}
{:type :ok, :f :read, :value {:seat 4, :owner "ann"}, :process 1}
END
loupe histories history.edn | tee /dev/stderr | grep -q '"linearizable":true'
