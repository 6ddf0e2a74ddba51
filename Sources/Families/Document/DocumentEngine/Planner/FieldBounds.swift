/// Translates conditions on one field into the index keys that a matching document can have.
///
/// **Invariant:** a document that meets a condition has at least one key within its bounds.
///
/// **Source:** MongoDB 7.0, db/query/index_bounds_builder.cpp.
struct FieldBounds {
  /// The residual check needed for a key within the bounds.
  enum Check: Comparable {
    /// The bounds are exact: the document matches.
    case nothing
    /// The condition must be tested on the key's value.
    case key
    case document
  }

  struct Bounds {
    var intervals: [KeyInterval]
    var check: Check
  }

  /// The collation of the index.
  var collation: Collation?
  /// Whether the query compares strings in the same way as the index.
  var hasSameCollation = true
  var isMultikey = false
  /// Whether documents without the field have no key.
  var omitsMissing = false

  /// - Parameter filter: conditions on a single path.
  /// - Returns: nil if the filter does not constrain the keys.
  func bounds(of filter: Filter) -> Bounds? {
    switch filter {
    case .path(_, let condition): return bounds(of: condition)
    case .not(.path(_, let condition)): return bounds(notMeeting: condition)
    case .nor(let parts) where parts.count == 1: return bounds(of: .not(parts[0]))
    case .or(let parts): return union(parts.map(bounds))
    case .and(let parts) where !isMultikey:
      let found = parts.compactMap(bounds)
      return intersection(found, atLeast: found.count == parts.count ? .nothing : .document)
    default: return nil
    }
  }

  func bounds(of condition: Condition) -> Bounds? {
    switch condition {
    case .compare(let comparison, let value): return bounds(comparison, value)
    case .oneOf(let values, let patterns):
      return union(values.map { bounds(.equal, $0) } + patterns.map(bounds))
    case .pattern(let pattern): return bounds(of: pattern)
    case .exists:
      return Bounds(intervals: [.all], check: omitsMissing && !isMultikey ? .nothing : .document)
    case .remainder: return Bounds(intervals: [KeyInterval(type: .double)], check: .key)
    case .types(let types):
      // An array has no key of its own.
      guard !types.contains(.array) else { return Bounds(intervals: [.all], check: .document) }
      let sorted = types.sorted { $0.rawValue < $1.rawValue }
      return union(
        sorted.map { type in
          type == .null || type == .undefined
            ? Bounds(intervals: KeyInterval.nulls, check: .document)
            : Bounds(intervals: [KeyInterval(type: type)], check: .key)
        })
    case .elementMeets(let conditions):
      // All conditions apply to the same array element, whose value is an index key.
      var element = self
      element.isMultikey = false
      return intersection(conditions.compactMap(element.bounds(ofElement:)), atLeast: .document)
    default: return nil
    }
  }

  private func bounds(ofElement condition: Condition) -> Bounds? {
    if case .not(let parts) = condition, parts.count == 1, !parts[0].testsWholeArray {
      return bounds(notMeeting: parts[0])
    }
    return condition.testsWholeArray ? nil : bounds(of: condition)
  }

  private func bounds(notMeeting condition: Condition) -> Bounds? {
    if case .exists = condition {
      return Bounds(intervals: [KeyInterval(point: .null, nil)], check: .document)
    }
    guard let inner = bounds(of: condition), inner.check == .nothing || isExactButNull(condition)
    else { return nil }
    // One element of an array may be outside of the inner bounds while another is inside.
    return Bounds(
      intervals: KeyInterval.complement(inner.intervals), check: isMultikey ? .document : .nothing)
  }

  /// The keys of null are exact unless the field has arrays, since `[]` has such a key too.
  func isExactButNull(_ condition: Condition) -> Bool {
    guard !isMultikey else { return false }
    switch condition {
    case .compare(_, let value): return value.isNull
    case .oneOf(let values, let patterns):
      return patterns.isEmpty && !values.contains { $0.type == .array }
    default: return false
    }
  }

  private func bounds(_ comparison: Condition.Comparison, _ value: BSONValue) -> Bounds? {
    let isStrict = comparison == .less || comparison == .greater
    var domain = KeyInterval.all
    switch value {
    case .null, .undefined:
      return Bounds(intervals: isStrict ? [] : KeyInterval.nulls, check: .document)
    case .string, .symbol, .document:
      guard hasSameCollation else { return nil }
    case .array(let elements):
      guard comparison == .equal, hasSameCollation else { return nil }
      // An array has the keys of its elements. It is a key itself only inside another array.
      let points = [elements.first ?? .undefined, value].map { KeyInterval(point: $0, collation) }
      return Bounds(intervals: KeyInterval.union(points), check: .document)
    case .minKey, .maxKey:
      // MinKey and MaxKey compare with all types, and a whole array may match although its keys do
      // not.
      guard comparison == .equal || !isMultikey else { return nil }
      return Bounds(intervals: domain.restricted(comparison, value, nil), check: .document)
    default: break
    }
    let isNaN = value.number?.isNaN ?? false
    if comparison == .equal || isNaN {
      return Bounds(
        intervals: isStrict ? [] : [KeyInterval(point: value, collation)], check: .nothing)
    }
    domain = KeyInterval(type: value.type)
    if value.isNumber {
      (domain.lower, domain.lowerEnd) = (
        KeyInterval.key(.double(-.infinity), nil), .limit("-inf.0")
      )
    }
    return Bounds(intervals: domain.restricted(comparison, value, collation), check: .nothing)
  }

  private func bounds(of pattern: Pattern) -> Bounds? {
    var strings = KeyInterval(type: .string)
    var check = collation == nil ? Check.key : .document
    if collation == nil, let prefix = pattern.prefix {
      strings.lower += prefix
      strings.upper = KeyRange.successor(of: strings.lower)
      strings.lowerEnd = .limit("\"\(String(decoding: prefix, as: UTF8.self))\"")
      strings.upperEnd = .limit(
        "\"\(String(decoding: strings.upper.dropFirst(), as: UTF8.self))\"", isInclusive: false)
      if pattern.source.utf8.count == prefix.count + 1 { check = .nothing }
    }
    // A regular expression also matches an identical one stored as a value.
    var itself = KeyInterval(point: .regex(pattern: pattern.source, options: pattern.options), nil)
    itself.lowerEnd = .limit("/\(pattern.source)/\(pattern.options)")
    itself.upperEnd = itself.lowerEnd
    return Bounds(intervals: [strings, itself], check: check)
  }

  private func union(_ parts: [Bounds?]) -> Bounds? {
    let found = parts.compactMap { $0 }
    guard found.count == parts.count else { return nil }
    return Bounds(
      intervals: KeyInterval.union(found.flatMap(\.intervals)),
      check: found.map(\.check).max() ?? .nothing)
  }

  private func intersection(_ parts: [Bounds], atLeast check: Check) -> Bounds? {
    guard let first = parts.first else { return nil }
    return Bounds(
      intervals: parts.dropFirst().map(\.intervals).reduce(
        first.intervals, KeyInterval.intersection),
      check: parts.map(\.check).reduce(check, max))
  }
}
