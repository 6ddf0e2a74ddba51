import EngineAPI
import UnicodeText

/// A required condition of a filter that applies to a single path.
struct QueryTerm {
  /// An `$elemMatch` on documents. All of its terms apply to the same array element.
  struct Element: Equatable {
    let id: Int
    /// The number of names in the array's path.
    let depth: Int
  }

  let path: String
  let filter: Filter
  /// The index of the filter conjunct that this term comes from.
  let conjunct: Int
  let element: Element?

  static func all(in conjuncts: [Filter]) -> [QueryTerm] {
    var terms: [QueryTerm] = []
    func add(_ filter: Filter, _ conjunct: Int, prefix: String, _ element: Element?) {
      guard let name = filter.singlePath else { return }
      let path = prefix + name
      // Inside an element, a number is a field's name and not a position in the outer array.
      if element != nil, name.utf8.first.map(ASCII.isDigit) == true { return }
      terms.append(QueryTerm(path: path, filter: filter, conjunct: conjunct, element: element))
      guard case .path(_, .elementMatches(let inner)) = filter else { return }
      let own = Element(id: terms.count, depth: path.utf8.count { $0 == UInt8(ascii: ".") } + 1)
      for part in inner.conjuncts { add(part, conjunct, prefix: path + ".", own) }
    }
    for (position, filter) in conjuncts.enumerated() { add(filter, position, prefix: "", nil) }
    return terms
  }
}

extension String {
  /// Compares bytes. Swift's `==` also accepts another Unicode normalization, which names a
  /// different field.
  func isSamePath(as other: String) -> Bool { self == other && ExactText(self) == ExactText(other) }
}

extension Filter {
  /// The one path that all conditions of the filter use; nil if there are several paths or other
  /// operators.
  var singlePath: String? {
    switch self {
    case .path(let path, _): return path
    case .not(let part): return part.singlePath
    case .and(let parts), .or(let parts), .nor(let parts):
      guard let path = parts.first?.singlePath else { return nil }
      return parts.dropFirst().allSatisfy { $0.singlePath?.isSamePath(as: path) == true }
        ? path : nil
    default: return nil
    }
  }

  /// For an `$or` over several paths, the conditions on each field of a sort that all its branches
  /// restrict. `{$or: [{a: {$gt: 5}}, {a: 5, b: {$gt: 7}}]}` implies that `a` is 5 or greater.
  func impliedConditions(on sort: BSONDocument) -> [(path: String, filter: Filter)] {
    guard case .or(let branches) = self, singlePath == nil else { return [] }
    return sort.names.compactMap { path in
      let parts = branches.map {
        $0.conjuncts.filter { $0.singlePath?.isSamePath(as: path) == true }
      }
      return parts.contains(where: \.isEmpty) ? nil : (path, .or(parts.map(Filter.and)))
    }
  }

  /// An approximation for counting a trial's results, which cannot fail or have side effects.
  var trialFilter: Filter {
    if hasOnlyPaths { return self }
    switch self {
    case .and(let parts): return .and(parts.map(\.trialFilter))
    case .or(let parts): return .or(parts.map(\.trialFilter))
    default:
      return .and(
        expressionBounds.compactMap { bound -> Filter? in
          guard let path = bound.path, let comparison = bound.indexComparison else { return nil }
          return .path(path, .compare(comparison, bound.value))
        })
    }
  }

  /// Whether the filter has only path conditions, so that it runs no script and uses no random
  /// number.
  var hasOnlyPaths: Bool {
    switch self {
    case .path: true
    case .not(let part): part.hasOnlyPaths
    case .and(let parts), .or(let parts), .nor(let parts): parts.allSatisfy(\.hasOnlyPaths)
    default: false
    }
  }
}
