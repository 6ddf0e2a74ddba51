import EngineAPI

/// A property that an instrument checks.
package enum Guarantee: String, Sendable {
  case durability, staleness, monotonicity, validity, linearizability, convergence
  case uniqueness, agreement, recovery, responsiveness
  case balance, snapshotBalance, atomicity, isolation, strictSerializability
  case retention, resolution, conflictFreedom, order

  /// The claim, as `\shake` prints it.
  package var title: String {
    switch self {
    case .durability: "no acknowledged write is lost"
    case .staleness: "no read is stale"
    case .monotonicity: "reads never go back in time"
    case .validity: "refused writes never appear"
    case .linearizability: "reads and writes are linearizable"
    case .convergence: "replicas converge after repair"
    case .uniqueness: "no duplicate or unknown values appear"
    case .agreement: "all nodes agree after healing"
    case .recovery: "writes and reads work after healing"
    case .responsiveness: "every client gets a response"
    case .order: "each message comes once, in order"
    case .retention: "versions last until overwritten"
    case .resolution: "overwritten versions never return"
    case .conflictFreedom: "no conflict remains"
    case .balance: "the final balances add up"
    case .snapshotBalance: "every read's balances add up"
    case .atomicity: "no transaction is applied in part"
    case .isolation: "the isolation level holds"
    case .strictSerializability: "the history is strictly serializable"
    }
  }

  /// The label of its row in a report, and what a pass says there.
  package var row: (label: String, pass: String) {
    switch self {
    case .durability: ("lost writes", "none")
    case .staleness: ("stale reads", "none")
    case .linearizability: ("linearizable", "yes")
    case .isolation, .strictSerializability: ("serializable", "yes")
    case .order: ("messages", "in order")
    case .balance, .snapshotBalance: ("balances", "add up")
    case .uniqueness, .validity: ("extra writes", "none")
    default: (rawValue, "yes")
    }
  }
}

/// One row of a report.
package struct GuaranteeVerdict: Equatable, Sendable {
  package var guarantee: Guarantee
  package var judgment: Judgment

  package init(_ guarantee: Guarantee, _ judgment: Judgment) {
    self.guarantee = guarantee
    self.judgment = judgment
  }

  package var text: FigureText { judgment.text(pass: guarantee.row.pass) }
}
