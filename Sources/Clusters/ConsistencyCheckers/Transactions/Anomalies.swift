/// Detects isolation anomalies that are evident from the values read, such as aborted and
/// intermediate reads.
///
/// **Source:** A. Adya, "Weak Consistency: A Generalized Theory and Optimistic Implementations".
enum Anomalies {
  private struct Append: Hashable {
    var key: Int
    var element: Int
  }

  /// G1a: a transaction read an element that an aborted transaction appended.
  static func hasAbortedRead(_ history: TransactionHistory) -> Bool {
    var aborted: Set<Append> = []
    for transaction in history.transactions where transaction.outcome == .aborted {
      for case .append(let key, let element) in transaction.steps {
        aborted.insert(Append(key: key, element: element))
      }
    }
    return hasRead(history) { key, list, _ in
      history.lists.elements(of: list).contains { aborted.contains(Append(key: key, element: $0)) }
    }
  }

  /// G1b: a transaction read some but not all of another transaction's appends to a list.
  static func hasIntermediateRead(_ history: TransactionHistory) -> Bool {
    // The appends that their own transaction followed with another append to the same list, each
    // with its transaction's number.
    var intermediate: [Append: Int] = [:]
    for (number, transaction) in history.transactions.enumerated()
    where transaction.outcome != .aborted {
      var last: [Int: Append] = [:]
      for case .append(let key, let element) in transaction.steps {
        if let before = last[key] { intermediate[before] = number }
        last[key] = Append(key: key, element: element)
      }
    }
    return hasRead(history) { key, list, reader in
      guard let element = history.lists.elements(of: list).last,
        let writer = intermediate[Append(key: key, element: element)]
      else { return false }
      return writer != reader
    }
  }

  /// A transaction read an element that no transaction appended.
  static func hasUnwrittenRead(_ history: TransactionHistory) -> Bool {
    var appended: Set<Append> = []
    for case .append(let key, let element) in history.transactions.flatMap(\.steps) {
      appended.insert(Append(key: key, element: element))
    }
    return hasRead(history) { key, list, _ in
      history.lists.elements(of: list).contains {
        !appended.contains(Append(key: key, element: $0))
      }
    }
  }

  /// All anomalies in the history, including dependency cycles.
  /// - Returns: nil if the cycle search exceeded its limit.
  static func all(in history: TransactionHistory) -> Set<Anomaly>? {
    guard var found = CycleSearch.anomalies(in: DependencyGraph(history)) else { return nil }
    let others: [(Anomaly.Kind, Bool)] = [
      (.abortedRead, hasAbortedRead(history)), (.intermediateRead, hasIntermediateRead(history)),
      (.duplicates, hasDuplicates(history)), (.incompatibleOrder, hasIncompatibleOrder(history)),
      (
        .internalFault,
        history.transactions.contains { isInternallyInconsistent($0, history.lists) }
      ),
      (.dirtyUpdate, hasDirtyUpdate(history)), (.lostUpdate, hasLostUpdate(history)),
    ]
    for case (let kind, true) in others { found.insert(Anomaly(kind)) }
    return found
  }

  /// A transaction read a list that contains the same element twice.
  private static func hasDuplicates(_ history: TransactionHistory) -> Bool {
    hasRead(history) { _, list, _ in
      let elements = history.lists.elements(of: list)
      return Set(elements).count < elements.count
    }
  }

  /// Two reads of one key returned lists of which neither is a prefix of the other.
  private static func hasIncompatibleOrder(_ history: TransactionHistory) -> Bool {
    hasRead(history) { key, list, _ in
      history.observedPrefixes[key][history.lists.count(list)] != list
    }
  }

  /// A transaction's read contradicts its own earlier reads and appends.
  static func isInternallyInconsistent(
    _ transaction: TransactionHistory.Transaction, _ lists: ListTable
  ) -> Bool {
    guard transaction.outcome == .committed else { return false }
    /// For each key, the expected suffix of the list, and whether that is the entire list.
    var expected: [Int: (end: [Int], isWhole: Bool)] = [:]
    for step in transaction.steps {
      switch step {
      case .append(let key, let element): expected[key, default: ([], false)].end.append(element)
      case .read(let key, let list):
        guard let list else { continue }
        let elements = lists.elements(of: list)
        if let due = expected[key],
          due.isWhole ? elements != due.end : !elements.suffix(due.end.count).elementsEqual(due.end)
        {
          return true
        }
        expected[key] = (elements, true)
      }
    }
    return false
  }

  /// A committed append follows an aborted one in the same list.
  private static func hasDirtyUpdate(_ history: TransactionHistory) -> Bool {
    var outcomes: [Append: TransactionHistory.Outcome] = [:]
    for transaction in history.transactions {
      for case .append(let key, let element) in transaction.steps {
        outcomes[Append(key: key, element: element)] = transaction.outcome
      }
    }
    return history.observedPrefixes.enumerated().contains { key, versions in
      var isDirty = false
      return (versions.last.map(history.lists.elements) ?? []).contains { element in
        let outcome = outcomes[Append(key: key, element: element)]
        if outcome == .aborted { isDirty = true }
        return isDirty && outcome == .committed
      }
    }
  }

  /// Two transactions read the same version of a list, and both appended to it.
  private static func hasLostUpdate(_ history: TransactionHistory) -> Bool {
    struct Basis: Hashable {
      var key: Int
      var list: ListTable.Number
    }
    var updated: Set<Basis> = []
    for transaction in history.transactions where transaction.outcome == .committed {
      var read: [Int: ListTable.Number] = [:]
      var own: Set<Basis> = []
      for step in transaction.steps {
        switch step {
        case .read(let key, let list): if let list, read[key] == nil { read[key] = list }
        case .append(let key, _):
          if let list = read[key] { own.insert(Basis(key: key, list: list)) }
        }
      }
      if !updated.isDisjoint(with: own) { return true }
      updated.formUnion(own)
    }
    return false
  }

  private static func hasRead(
    _ history: TransactionHistory, _ isWrong: (Int, ListTable.Number, _ reader: Int) -> Bool
  ) -> Bool {
    history.transactions.enumerated().contains { number, transaction in
      transaction.outcome == .committed
        && transaction.steps.contains { step in
          if case .read(let key, let list?) = step { isWrong(key, list, number) } else { false }
        }
    }
  }
}
