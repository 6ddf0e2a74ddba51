import EngineAPI

/// `\why` between MULTI and EXEC: the queued commands, and whether EXEC will run them.
struct TransactionViewModel: ViewModel {
  static let commandsShownMax = 8

  var session: String
  var queued: [String]
  var watchedKeys: [String]
  /// Whether a command failed to queue, which makes EXEC fail.
  var isBroken: Bool
  /// Whether a watched key has changed.
  var isStale: Bool
  var bound: MemoryLimit

  func figure() -> Figure {
    var commands = queued.prefix(Self.commandsShownMax).map { FigureTree($0) }
    let more = queued.count - commands.count
    if more > 0 { commands.append(FigureTree("… \(more) more")) }
    var steps = [FigureTree(queued.isEmpty ? "nothing is queued" : "queued", children: commands)]
    if !watchedKeys.isEmpty {
      steps.append(FigureTree("watches \(watchedKeys.joined(separator: ", "))"))
    }
    if let claim { steps.append(FigureTree("so: \(claim.words)")) }
    return .tree(FigureTree("MULTI", children: steps))
  }

  var claim: Claim? {
    if isBroken {
      return Claim(
        "EXEC will abort the transaction, because a command could not be queued",
        shownBy: [.run("EXEC", in: session, due: "error EXECABORT")])
    }
    if let claim = bound.claim { return claim }
    if isStale {
      return Claim(
        "EXEC will do nothing: a watched key was changed",
        shownBy: [.run("EXEC", in: session, due: "")])
    }
    let what = queued.count == 1 ? "the command" : "all \(queued.count) commands"
    return Claim(
      "nothing will run until EXEC; DISCARD would drop "
        + "\(queued.isEmpty ? "the transaction" : what)",
      shownBy: [
        .run("DISCARD", in: session, due: "OK"), .run("EXEC", in: session, due: "error ERR"),
      ])
  }
}

extension TransactionViewModel {
  init(_ session: KeyValueSession, _ commands: [[[UInt8]]], _ keyspace: Keyspace) {
    self.session = session.name
    queued = commands.map { words in
      QuotedBytes.short(words.map(QuotedBytes.plain).joined(separator: " "))
    }
    watchedKeys = session.watchedKeys.map { QuotedBytes.short(QuotedBytes.plain($0.key)) }
    isBroken = session.isDirtyExec
    isStale = session.isDirtyCAS
    bound = MemoryLimit(keyspace)
  }
}
