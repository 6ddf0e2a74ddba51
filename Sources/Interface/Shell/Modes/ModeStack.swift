import EngineAPI

/// A console's modes, in the order in which they began.
///
/// Invariants:
/// 1. A mode is on the stack at most once.
/// 2. A mode stores no console, so the stack forms no reference cycle.
package struct ModeStack {
  /// The innermost first.
  package private(set) var all: [any Mode] = [] {
    didSet {
      let routers = all.compactMap { $0 as? any RoutingMode }
      router = routers.first
      runner = routers.first { !$0.collectsStatements }
    }
  }
  /// The mode that takes the statements. It is stored, because each line of a script asks.
  private(set) var router: (any RoutingMode)?
  /// The mode that runs statements elsewhere as they arrive.
  private(set) var runner: (any RoutingMode)?

  package var isEmpty: Bool { all.isEmpty }
  var collectsStatements: Bool { router?.collectsStatements == true }
  package var top: (any Mode)? { all.first }

  package mutating func push(_ mode: any Mode) {
    assert(!contains(mode), "\(mode.name) is already on the stack")
    all.insert(mode, at: 0)
  }

  /// Removes a mode, also from under others.
  package mutating func remove(_ mode: any Mode) {
    assert(contains(mode), "\(mode.name) is not on the stack")
    all.removeAll { $0 === mode }
  }

  package func contains(_ mode: any Mode) -> Bool { all.contains { $0 === mode } }

  /// The innermost mode of a type.
  package func first<Kind>(_ kind: Kind.Type = Kind.self) -> Kind? {
    for case let mode as Kind in all { return mode }
    return nil
  }

  /// Offers input to each mode, from the innermost, until one takes it.
  package func offer<Failure>(_ receive: (any Mode) throws(Failure) -> Receipt) throws(Failure)
    -> Receipt
  {
    for mode in all {
      if case .taken(let status) = try receive(mode) { return .taken(status) }
    }
    return .passed
  }
}
