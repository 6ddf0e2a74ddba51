import EngineAPI

/// How a command uses each of its keys, as COMMAND GETKEYSANDFLAGS reports it.
///
/// **Source:** the key specifications that redis-server 7.4.7 returns from COMMAND.
enum KeyFlags {
  /// The flags of a command's first key and, if they differ, of its other keys. Commands that are
  /// not listed have `RO access` if they only read, and `RW update` otherwise.
  private static let rows: [(first: String, others: String?, commands: String)] = [
    ("OW insert", nil, "msetnx setnx"), ("OW update", nil, "mset psetex restore set setex"),
    (
      "OW update", "RO access",
      "bitop geosearchstore sdiffstore sinterstore sunionstore zdiffstore zinterstore zrangestore "
        + "zunionstore"
    ),
    ("RM delete", nil, "del unlink"),
    (
      "RO", nil,
      "exists hexists hlen hstrlen llen memory object scard sismember strlen touch type watch xlen "
        + "zcard"
    ),
    ("RO access", nil, "eval_ro evalsha_ro fcall_ro xinfo xreadgroup"),
    ("RO access", "OW update", "copy georadius georadiusbymember sort"),
    ("RW access", nil, "pfcount"),
    (
      "RW access delete", nil,
      "blmpop blpop brpop bzmpop bzpopmax bzpopmin getdel hgetdel lmpop lpop rpop spop zmpop "
        + "zpopmax zpopmin"
    ),
    ("RW access delete", "OW insert", "renamenx"), ("RW access delete", "OW update", "rename"),
    ("RW access delete", "RW insert", "blmove brpoplpush lmove rpoplpush smove"),
    ("RW access insert", "RO access", "pfmerge"),
    (
      "RW access update", nil,
      "bitfield decr decrby eval evalsha fcall getex getset hgetex hincrby hincrbyfloat incr "
        + "incrby incrbyfloat move setbit zincrby"
    ),
    (
      "RW delete", nil,
      "hdel lrem ltrim srem xautoclaim xdel xgroup|delconsumer xgroup|destroy xtrim zrem "
        + "zremrangebylex zremrangebyrank zremrangebyscore"
    ),
    (
      "RW insert", nil,
      "append hsetnx linsert lpush lpushx pfadd rpush rpushx sadd xgroup|create "
        + "xgroup|createconsumer"
    ),
    ("not_key", nil, "spublish ssubscribe sunsubscribe"),
  ]

  /// - Parameter isFirst: whether the key is the first one of the call.
  static func flags(of command: Command, _ words: Words, isFirst: Bool) -> [String] {
    let name = command.name == "xgroup" ? "xgroup|\(words[1].text.lowercased())" : command.name
    let row = rows.first { $0.commands.split(separator: " ").contains(name[...]) }
    var text = command.flags.contains(.readOnly) ? "RO access" : "RW update"
    if let row { text = isFirst ? row.first : row.others ?? row.first }
    if name == "set", words.dropFirst(3).contains(where: { $0.isWord("get") }) {
      text = "RW access update"
    } else if name == "bitfield",
      !words.dropFirst(2).contains(where: { $0.isWord("set") || $0.isWord("incrby") })
    {
      text = "RO access"
    }
    return text.split(separator: " ").map(String.init)
  }
}
