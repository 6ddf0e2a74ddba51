import EngineAPI
import EngineHost
import Topologies

/// An item of `--faults`.
struct FaultKind {
  /// In the order in which `all` tries them, the most revealing first.
  enum Name: String, CaseIterable {
    case dropAfter = "drop-after"
    case drop, failover, error, crash, lag, outage, hold, delay

    /// Nil if the kind takes no time. An outage outlasts the common timeout of ten seconds.
    var defaultMilliseconds: Int? {
      switch self {
      case .hold, .delay: 1000
      case .lag: 2000
      case .outage: 12_000
      default: nil
      }
    }

    /// Whether it affects a single request, and so is also tried together with other faults.
    var isCombined: Bool { self != .crash && self != .lag && self != .outage }

    /// What the kind needs and the workbench lacks.
    func missingRequirement(in workbench: Workbench) -> String? {
      if self == .failover || self == .lag,
        !workbench.families.indices.contains(where: workbench.engines.isReplicated)
      {
        return "a cluster"
      }
      return (self == .lag || self == .outage) && workbench.clock.isVirtual ? "the real clock" : nil
    }
  }

  let name: Name
  let milliseconds: Int

  /// - Parameter list: nil for the default kinds.
  static func parse(_ list: String?, for workbench: Workbench) throws(EngineError) -> [FaultKind] {
    func available(_ names: [Name]) -> [FaultKind] {
      names.filter { $0.missingRequirement(in: workbench) == nil }.map {
        FaultKind(name: $0, milliseconds: $0.defaultMilliseconds ?? 0)
      }
    }
    guard let list else { return available([.dropAfter, .drop, .failover, .error]) }
    let items = list.split(separator: ",", omittingEmptySubsequences: false)
    var kinds: [FaultKind] = []
    // Races have a search of their own.
    for item in items where item != "all" && item != "race" {
      let kind = try parse(item: item)
      if let requirement = kind.name.missingRequirement(in: workbench) {
        throw .usage(
          "the fault '\(kind.name.rawValue)' needs \(requirement)",
          hint: requirement == "a cluster" ? "Start one with `\\topology FAMILY cluster`." : nil)
      }
      kinds.append(kind)
    }
    guard items.contains("all") else { return kinds }
    return available(Name.allCases).map { kind in kinds.first { $0.name == kind.name } ?? kind }
  }

  private static func parse(item: Substring) throws(EngineError) -> FaultKind {
    let words = item.split { " -=".contains($0) }.map(String.init)
    if let name = Name(rawValue: words.joined(separator: "-")) {
      return FaultKind(name: name, milliseconds: name.defaultMilliseconds ?? 0)
    }
    guard let name = words.first.flatMap(Name.init), name.defaultMilliseconds != nil else {
      let names = Name.allCases.map {
        $0.rawValue + ($0.defaultMilliseconds == nil ? "" : "[=TIME]")
      }
      throw .usage(
        "there is no kind of fault '\(item)'",
        hint: "The kinds are \(names.joined(separator: ", ")), race and all.")
    }
    return FaultKind(name: name, milliseconds: try ClientFault.duration(words))
  }

  /// The faults of this kind that a request can have.
  func actions(at entry: RequestLog.Entry, in workbench: Workbench) -> [ClientFault.Action] {
    switch name {
    case .dropAfter: return [.dropAfter]
    case .drop: return [.drop]
    case .crash: return [.crash]
    case .outage: return [.outage(milliseconds: milliseconds)]
    case .delay: return [.delay(milliseconds: milliseconds)]
    case .hold: return entry.shape.kind == .protocolStep ? [] : [.hold(milliseconds: milliseconds)]
    case .failover:
      return entry.node == nil
        ? [] : entry.isWrite ? [.failover, .failoverAfter] : [.failoverAfter]
    case .error:
      let messages = workbench.families[entry.familyIndex].support(FaultSupport.self)?.messages
      return entry.errorTarget.possibleErrors.map { .error(code: $0, message: messages?[$0] ?? $0) }
    case .lag:
      guard entry.isWrite, let cluster = workbench.hub.servedCluster(of: entry.familyIndex)?.cluster
      else { return [] }
      let others: [Int?] = cluster.nodes.indices.filter {
        $0 != entry.node && !cluster.nodes[$0].hasLeft
      }
      // A driver may read from any replica, but a synchronous commit needs one that keeps up.
      return ((cluster.hasSinglePrimary && others.count > 1 ? [nil] : []) + others).map {
        .lag(node: $0, milliseconds: milliseconds)
      }
    }
  }
}
