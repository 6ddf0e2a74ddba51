import Core

/// A history of transfers between accounts. Every read of all balances must return the same total.
struct BankHistory {
  private var sums: [Int] = []
  private var hasNegativeBalance = false
  /// The expected total; nil to take it from the first read.
  private var total: Int?

  /// - Parameter record: `{"model": "bank", "total", "ops": [[client, name, key, argument, result,
  ///   call, end]]}`, where the result of a `read` is an object or a list of balances.
  init(_ record: JSON) throws(EngineError) {
    total = try record["total"].map { (total) throws(EngineError) in
      try HistoryValue(total).asNumber()
    }
    guard case .array(let entries)? = record["ops"] else { throw .history("ops must be a list") }
    for entry in entries {
      guard case .array(let parts) = entry, parts.count == 7 else { throw .malformedOperation }
      guard parts[1] == "read" else { continue }
      let balances: [JSON]
      switch parts[4] {
      case .object(let accounts): balances = accounts.map(\.value)
      case .array(let list): balances = list
      default: continue
      }
      var sum = 0
      for balance in balances where balance != .null {
        let number = try HistoryValue(balance).asNumber()
        sum = sum &+ number
        if number < 0 { hasNegativeBalance = true }
      }
      sums.append(sum)
    }
  }

  var verdicts: [JSON.Member] {
    let due = total ?? sums.first
    return [
      .init("total_kept", .bool(sums.allSatisfy { $0 == due })),
      .init("never_negative", .bool(!hasNegativeBalance)),
    ]
  }
}
