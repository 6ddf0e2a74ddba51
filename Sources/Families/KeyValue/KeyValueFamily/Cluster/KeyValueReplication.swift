import EngineAPI
import KeyValueEngine
import Topologies

extension ReplicationSupport {
  /// Redis's errors, transactions and `WAIT`.
  static var redis: ReplicationSupport {
    var support = ReplicationSupport()
    support.errors.readOnly = ("READONLY", "You can't write against a read only replica.")
    support.errors.unconfirmed = ("NOREPLICAS", "Not enough good replicas to write.")
    support.errors.unread = ("CLUSTERDOWN", "The cluster is down")
    support.rollbackStatements = ["DISCARD", "UNWATCH"]
    support.sessionStatuses = ["OK", "QUEUED"]
    // EXEC has ended its transaction, even if it only read.
    support.isRetryable = { $0.commandWords.first != "EXEC" }
    support.followerWait = { statement in
      let words = statement.commandWords
      guard words.count == 3, words[0] == "WAIT", let count = Int(words[1]),
        let milliseconds = Int(words[2]), count >= 0, (0...3_600_000).contains(milliseconds)
      else { return nil }
      return (count, milliseconds)
    }
    return support
  }
}

extension LeaderlessSupport {
  /// Commands that block, or that need all nodes to agree on one order.
  private static let leaderCommands: Set<String> = [
    "MULTI", "EXEC", "WATCH", "EVAL", "EVALSHA", "EVAL_RO", "EVALSHA_RO", "SCRIPT", "FCALL",
    "FCALL_RO", "FUNCTION", "SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE",
    "BLPOP", "BRPOP", "BLMOVE", "BLMPOP", "BZPOPMIN", "BZPOPMAX", "BZMPOP", "BRPOPLPUSH", "WAIT",
  ]

  static var redis: LeaderlessSupport {
    LeaderlessSupport { (sent, _, _) throws(EngineError) in
      let command = sent.commandWords.first ?? ""
      guard !leaderCommands.contains(command) else {
        throw EngineError(
          "unsupported", .unsupported, "\(command) needs one order for all, and nobody leads",
          hint: "`\\topology kv raft` has a leader.")
      }
      var statement = LeaderlessStatement(sent)
      // Reseeding this engine reads its whole disk, and only SPOP writes a random choice.
      statement.isRandom = command == "SPOP"
      return statement
    }
  }
}

extension ClientStatement {
  /// The first four words in uppercase, as the engine splits them.
  fileprivate var commandWords: [String] {
    (text.map(CommandText.words) ?? allWords).prefix(4)
      .map { String(decoding: $0.prefix(40), as: UTF8.self).uppercased() }
  }
}
