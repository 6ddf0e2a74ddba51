import EngineAPI
import Simulation
import Topologies

/// The syntax of `\fault` and of `--replay`: `FAMILY[@NODE] EVENT [N] ACTION`.
extension ClientFault {
  private static let actionNames = ["drop", "delay", "hold", "failover", "outage", "lag", "crash"]

  /// - Parameter mayCrash: whether the caller runs the program, and so can kill it.
  package init(parsing words: [String], in workbench: Workbench, mayCrash: Bool = false)
    throws(EngineError)
  {
    guard words.count >= 3 else { throw .usage("a fault is FAMILY EVENT [N] ACTION") }
    let target = words[0].split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    let family = try workbench.families.requireIndex(named: String(target[0]))
    var (rest, number) = (Array(words.dropFirst(2)), 1)
    // A number before other text is an error code with its message.
    if rest.count > 1, let given = Int(rest[0]), given > 0,
      Self.actionNames.contains(rest[1]) || !Self.isCode(rest[0], of: workbench.families[family])
        || rest[0].count < 5 && Self.isCode(rest[1], of: workbench.families[family])
    {
      rest = Array(rest.dropFirst())
      number = given
    }
    let lagging = rest[0] == "lag" && rest.count == 3 ? rest.remove(at: 1) : nil
    let action = try Self.action(rest, workbench.families[family])
    guard action != .crash || mayCrash else {
      throw .usage("`crash` kills the program, so it works only with --shake and --replay")
    }
    guard !action.closesOtherConnections || mayCrash else {
      throw .usage("`\(action.text)` works only with --shake and --replay")
    }
    self.init(familyIndex: family, event: words[1].lowercased(), number: number, action: action)
    if event == Self.connection,
      rest[0] == "drop" && rest.count > 1 || ["hold", "failover", "lag", "crash"].contains(rest[0])
    {
      throw .usage("`\(action.text)` applies only to a request")
    }
    guard target.count == 2 || rest[0] == "failover" || rest[0] == "lag" else { return }
    guard let served = workbench.hub.servedCluster(of: family)?.cluster, !served.nodes.isEmpty
    else {
      throw .usage("this fault needs `\\topology \(target[0]) cluster`")
    }
    let cluster = (served.engine as? ClusterEngine)?.cluster
    if target.count == 2 { node = try cluster?.node(named: target[1]).id }
    if let lagging, case .lag(_, let milliseconds) = action {
      self.action = .lag(
        node: try cluster?.node(named: lagging[...]).id, milliseconds: milliseconds)
    }
  }

  /// The milliseconds in words such as `delay 2s`.
  static func duration(_ words: [String]) throws(EngineError) -> Int {
    guard words.count == 2, let time = Ticks.parseMilliseconds(words[1]) else {
      throw .usage("\(words[0]) takes one time, as in `\(words[0]) 2s`")
    }
    guard time == 0 || words[1].last?.isLetter == true else {
      throw .usage(
        "the time of \(words[0]) needs a unit", hint: "Write \(words[1])ms or \(words[1])s.")
    }
    guard words[0] != "lag" || time <= 3_600_000 else { throw .usage("a lag is at most an hour") }
    return Int(min(time, 1 << 40))
  }

  /// No system's error code is a plain lowercase word, so such a word is a mistyped action.
  private static func isCode(_ word: String, of family: Family) -> Bool {
    let support = family.support(FaultSupport.self)
    return support?.messages[word] != nil
      || !word.allSatisfy { $0.isLowercase || "-0,".contains($0) }
        && support?.isCode(word) != false
  }

  private static func action(_ words: [String], _ family: Family) throws(EngineError) -> Action {
    let (name, rest) = (words[0], words.dropFirst())
    switch name {
    case "drop" where rest == ["listeners"]: return .dropListeners(twice: false)
    case "drop" where rest == ["listeners", "twice"]: return .dropListeners(twice: true)
    case "drop" where rest == ["idle"]: return .dropIdle
    case "drop", "failover":
      guard rest.isEmpty || rest == ["after"] else {
        let others = name == "drop" ? ", `listeners` or `idle`" : ""
        throw .usage("only `after`\(others) can follow \(name)")
      }
      if name == "drop" { return rest.isEmpty ? .drop : .dropAfter }
      return rest.isEmpty ? .failover : .failoverAfter
    case "delay": return .delay(milliseconds: try duration(words))
    case "hold": return .hold(milliseconds: try duration(words))
    case "outage": return .outage(milliseconds: try duration(words))
    case "lag": return .lag(node: nil, milliseconds: try duration(words))
    case "crash":
      guard rest.isEmpty else { throw .usage("nothing can follow crash") }
      return .crash
    case _ where isCode(name, of: family):
      let known = family.support(FaultSupport.self)?.messages[name]
      return .error(code: name, message: rest.isEmpty ? known ?? name : rest.joined(separator: " "))
    default:
      throw .usage(
        "there is no action or error code '\(name)'",
        hint: "Use \(actionNames.joined(separator: ", ")), or one of the real system's error codes."
      )
    }
  }
}

extension ClientFault.Action {
  var closesOtherConnections: Bool {
    if case .dropListeners = self { true } else { self == .dropIdle }
  }

  /// The words that select the action, without an error's message.
  var text: String {
    switch self {
    case .drop: "drop"
    case .dropAfter: "drop after"
    case .dropListeners(let twice): "drop listeners" + (twice ? " twice" : "")
    case .dropIdle: "drop idle"
    case .failover: "failover"
    case .failoverAfter: "failover after"
    case .delay(let milliseconds): "delay \(milliseconds)ms"
    case .hold(let milliseconds): "hold \(milliseconds)ms"
    case .error(let code, _): code
    case .crash: "crash"
    case .outage(let milliseconds): "outage \(milliseconds)ms"
    case .lag(let node, let milliseconds):
      "lag \(node.map { "n\($0 + 1) " } ?? "")\(milliseconds)ms"
    }
  }

  package var summary: String {
    switch self {
    case .drop: "drop the connection"
    case .dropAfter: "drop the connection after the request"
    case .dropListeners(let twice):
      "close the other connections that listen for messages"
        + (twice ? ", and refuse one new connection for each" : "")
    case .dropIdle: "close the other connections of listeners and workers"
    case .failover: "crash the node before it replicates the request"
    case .failoverAfter: "crash the node after the request, before its reply"
    case .delay(let milliseconds): "delay by \(milliseconds) ms"
    case .hold(let milliseconds): "deliver the request \(milliseconds) ms late"
    case .error(let code, let message): code == message ? code : "\(code): \(message)"
    case .crash: "kill the program before the request"
    case .outage(let milliseconds): "refuse all connections for \(milliseconds) ms"
    case .lag(let node, let milliseconds):
      "make \(node.map { "n\($0 + 1)" } ?? "the other nodes") lag by \(milliseconds) ms"
    }
  }
}
