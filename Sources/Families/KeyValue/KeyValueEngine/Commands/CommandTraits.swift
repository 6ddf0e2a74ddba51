import EngineAPI

/// Redis's command metadata that a ``Command`` does not need to run. It serves COMMAND INFO and
/// clients that filter by category.
///
/// **Source:** the replies to COMMAND of redis-server 7.0.15, and of 7.4.7 for newer commands.
enum CommandTraits {
  /// The facts of the commands whose flags do not imply them.
  static let facts: [String: StatementFacts] = {
    let rows: [(facts: StatementFacts, names: String)] = [
      (
        .destroysData,
        "del unlink getdel hdel xdel ltrim xtrim lrem srem zrem zremrangebylex zremrangebyrank "
          + "zremrangebyscore lpop rpop spop lmpop zmpop zpopmin zpopmax blpop brpop blmpop "
          + "bzmpop bzpopmin bzpopmax rename renamenx shutdown reset discard"
      ),
      (.dropsObject, "flushall flushdb swapdb"), (.unknown, "eval evalsha fcall"),
    ]
    let pairs = rows.flatMap { row in
      row.names.split(separator: " ").map { (String($0), row.facts) }
    }
    return Dictionary(pairs) { first, _ in first }
  }()

  /// Additional flags, in the order in which they are reported after those of ``Command/Flags``.
  static let flags = table([
    (
      "noscript",
      "auth bgrewriteaof bgsave debug "
        + "discard eval eval_ro evalsha evalsha_ro exec failover fcall fcall_ro hello monitor "
        + "multi psubscribe psync punsubscribe quit replconf replicaof reset role save shutdown "
        + "slaveof ssubscribe subscribe sunsubscribe sync unsubscribe unwatch wait watch"
    ),
    (
      "loading",
      "auth command debug discard echo exec hello info lastsave monitor multi psubscribe "
        + "publish punsubscribe quit readonly readwrite replconf reset role select shutdown "
        + "spublish ssubscribe subscribe sunsubscribe time unsubscribe unwatch watch"
    ),
    (
      "stale",
      "auth command debug discard echo eval eval_ro evalsha evalsha_ro exec failover fcall "
        + "fcall_ro hello info lastsave monitor multi psubscribe publish punsubscribe quit "
        + "readonly readwrite replconf replicaof reset role select shutdown slaveof spublish "
        + "ssubscribe subscribe sunsubscribe time unsubscribe unwatch watch"
    ),
    (
      "skip_monitor",
      "eval eval_ro evalsha evalsha_ro fcall fcall_ro"
    ),
    (
      "skip_slowlog",
      "exec"
    ),
    (
      "asking",
      "restore-asking"
    ),
    (
      "no_auth",
      "auth hello quit reset"
    ),
    (
      "no_mandatory_keys",
      "eval eval_ro evalsha evalsha_ro fcall fcall_ro"
    ),
    (
      "no_async_loading",
      "bgrewriteaof bgsave psync replicaof save slaveof sync"
    ),
    (
      "no_multi",
      "psync save shutdown sync"
    ),
    (
      "movablekeys",
      "blmpop bzmpop eval eval_ro evalsha evalsha_ro fcall fcall_ro georadius "
        + "georadiusbymember lmpop migrate sintercard sort sort_ro xread xreadgroup zdiff "
        + "zdiffstore zinter zintercard zinterstore zmpop zunion zunionstore"
    ),
    (
      "allow_busy",
      "auth discard hello multi quit replconf reset shutdown unwatch watch"
    ),
  ])

  /// ACL categories that flags do not imply.
  static let categories = table([
    (
      "keyspace",
      "copy dbsize del dump exists expire expireat expiretime flushall flushdb keys migrate "
        + "move persist pexpire pexpireat pexpiretime pttl randomkey rename renamenx restore "
        + "restore-asking scan swapdb touch ttl type unlink"
    ),
    (
      "set",
      "sadd scard sdiff sdiffstore sinter sintercard sinterstore sismember smembers "
        + "smismember smove sort sort_ro spop srandmember srem sscan sunion sunionstore"
    ),
    (
      "sortedset",
      "bzmpop bzpopmax bzpopmin sort sort_ro zadd zcard zcount zdiff zdiffstore zincrby "
        + "zinter zintercard zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember "
        + "zrange zrangebylex zrangebyscore zrangestore zrank zrem zremrangebylex "
        + "zremrangebyrank zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore zrevrank "
        + "zscan zscore zunion zunionstore"
    ),
    (
      "list",
      "blmove blmpop blpop brpop brpoplpush lindex linsert llen lmove lmpop lpop lpos lpush "
        + "lpushx lrange lrem lset ltrim rpop rpoplpush rpush rpushx sort sort_ro"
    ),
    (
      "hash",
      "hdel hexists hget hgetall hincrby hincrbyfloat hkeys hlen hmget hmset hrandfield "
        + "hscan hset hsetnx hstrlen hvals hexpire hexpireat hexpiretime hgetdel hgetex hpersist "
        + "hpexpire hpexpireat hpexpiretime hpttl hsetex httl"
    ),
    (
      "string",
      "append decr decrby get getdel getex getrange getset incr incrby incrbyfloat lcs mget "
        + "mset msetnx psetex set setex setnx setrange strlen substr"
    ),
    (
      "bitmap",
      "bitcount bitfield bitfield_ro bitop bitpos getbit setbit"
    ),
    (
      "hyperloglog",
      "pfadd pfcount pfdebug pfmerge pfselftest"
    ),
    (
      "geo",
      "geoadd geodist geohash geopos georadius georadius_ro georadiusbymember "
        + "georadiusbymember_ro geosearch geosearchstore"
    ),
    (
      "stream",
      "xack xadd xautoclaim xclaim xdel xlen xpending xrange xread xreadgroup xrevrange "
        + "xsetid xtrim"
    ),
    (
      "admin",
      "lastsave role"
    ),
    (
      "dangerous",
      "flushall flushdb info keys lastsave migrate restore restore-asking role sort sort_ro "
        + "swapdb"
    ),
    (
      "connection",
      "asking auth command echo hello ping quit readonly readwrite reset select wait waitaof"
    ),
    (
      "transaction",
      "discard exec multi unwatch watch"
    ),
    (
      "scripting",
      "eval eval_ro evalsha evalsha_ro fcall fcall_ro"
    ),
  ])

  static let tips = table([
    (
      "nondeterministic_output",
      "dump hrandfield hscan info lastsave migrate pttl randomkey scan spop srandmember "
        + "sscan time ttl xadd xautoclaim xclaim xpending xtrim zrandmember zscan"
    ),
    (
      "nondeterministic_output_order",
      "command hgetall hkeys hvals keys sdiff sinter smembers sunion"
    ),
    (
      "request_policy:all_shards",
      "dbsize flushall flushdb info keys ping randomkey wait"
    ),
    (
      "request_policy:multi_shard",
      "del exists mget mset msetnx touch unlink"
    ),
    (
      "request_policy:special",
      "scan"
    ),
    (
      "response_policy:agg_min",
      "msetnx wait"
    ),
    (
      "response_policy:agg_sum",
      "dbsize del exists touch unlink"
    ),
    (
      "response_policy:all_succeeded",
      "flushall flushdb mset ping"
    ),
    (
      "response_policy:special",
      "info"
    ),
  ])

  /// The subcommands of each container command.
  static let subcommands: [String: [String]] = Dictionary(
    uniqueKeysWithValues: [
      (
        "acl",
        "cat deluser dryrun genpass getuser help list load log save setuser users whoami"
      ),
      (
        "client",
        "caching getname getredir help id info kill list no-evict no-touch pause reply setinfo "
          + "setname tracking trackinginfo unblock unpause"
      ),
      (
        "cluster",
        "addslots addslotsrange bumpepoch count-failure-reports countkeysinslot delslots "
          + "delslotsrange failover flushslots forget getkeysinslot help info keyslot links "
          + "meet myid nodes replicas replicate reset saveconfig set-config-epoch setslot "
          + "shards slaves slots"
      ),
      (
        "command",
        "count docs getkeys getkeysandflags help info list"
      ),
      (
        "config",
        "get help resetstat rewrite set"
      ),
      (
        "function",
        "delete dump flush help kill list load restore stats"
      ),
      (
        "latency",
        "doctor graph help histogram history latest reset"
      ),
      (
        "memory",
        "doctor help malloc-stats purge stats usage"
      ),
      (
        "module",
        "help list load loadex unload"
      ),
      (
        "object",
        "encoding freq help idletime refcount"
      ),
      (
        "pubsub",
        "channels help numpat numsub shardchannels shardnumsub"
      ),
      (
        "script",
        "debug exists flush help kill load"
      ),
      (
        "slowlog",
        "get help len reset"
      ),
      (
        "xgroup",
        "create createconsumer delconsumer destroy help setid"
      ),
      (
        "xinfo",
        "consumers groups help stream"
      ),
    ].map { ($0, $1.split(separator: " ").map(String.init)) })

  static let allCategories = [
    "keyspace", "read", "write", "set", "sortedset", "list", "hash", "string", "bitmap",
    "hyperloglog", "geo", "stream", "pubsub", "admin", "fast", "slow", "blocking", "dangerous",
    "connection", "transaction", "scripting",
  ]

  /// Commands that scripts may not call: those flagged `noscript`, and containers of only such
  /// commands.
  static let refusedInScripts: Set<String> =
    (flags.first { $0.name == "noscript" }?.commands ?? [])
    .union(["acl", "client", "cluster", "config", "function", "latency", "module", "script"])

  /// Parses rows of a trait name and the space-separated commands that have it, keeping their
  /// order.
  private static func table(_ rows: [(String, String)]) -> [(name: String, commands: Set<String>)] {
    rows.map { ($0, Set($1.split(separator: " ").map(String.init))) }
  }

  /// The names of the traits in `table` that a command has.
  static func names(
    in table: [(name: String, commands: Set<String>)], of command: String
  ) -> [String] {
    table.filter { $0.commands.contains(command) }.map(\.name)
  }
}
