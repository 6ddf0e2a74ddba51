/// A stretch of values of one field, in the order of ``KeyEncoder``: from `lower` on, up to `upper`
/// without it.
struct KeyInterval {
  var lower: [UInt8]
  var upper: [UInt8]
  /// It holds one value only.
  var isPoint = false
  var lowerEnd: End
  var upperEnd: End

  /// An end as `explain` writes it. Few ask for the text, so it is not made before.
  enum End {
    /// `[MinKey`
    case limit(String)
    /// `(5`, or `[5` if the value is inside.
    case value(BSONValue, isInside: Bool)
  }

  static let all = KeyInterval(
    lower: [1], upper: [0xFE], lowerEnd: .limit("[MinKey"), upperEnd: .limit("MaxKey]"))

  var isAll: Bool { lower == Self.all.lower && upper == Self.all.upper }

  /// What is missing counts as null.
  var hasNull: Bool {
    let null = [BSONType.null.order]
    return !null.lexicographicallyPrecedes(lower) && null.lexicographicallyPrecedes(upper)
  }

  /// `[5, inf.0]`
  var text: String {
    let lower =
      switch lowerEnd {
      case .limit(let text): text
      case .value(let value, let isInside):
        (isInside ? "[" : "(") + ExtendedJSONWriter.text(of: value)
      }
    let upper =
      switch upperEnd {
      case .limit(let text): text
      case .value(let value, let isInside):
        ExtendedJSONWriter.text(of: value) + (isInside ? "]" : ")")
      }
    return lower + ", " + upper
  }

  /// A single value.
  init(point value: BSONValue, _ collation: Collation?) {
    let key = Self.key(value, collation)
    let end = End.value(value, isInside: true)
    self.init(
      lower: key, upper: KeyRange.successor(of: key), isPoint: true, lowerEnd: end, upperEnd: end)
  }

  init(lower: [UInt8], upper: [UInt8], isPoint: Bool = false, lowerEnd: End, upperEnd: End) {
    self.lower = lower
    self.upper = upper
    self.isPoint = isPoint
    self.lowerEnd = lowerEnd
    self.upperEnd = upperEnd
  }

  static func key(_ value: BSONValue, _ collation: Collation?) -> [UInt8] {
    var encoder = KeyEncoder(collation: collation)
    encoder.append(value)
    return encoder.bytes
  }

  /// Values of the same type on one side of another.
  init(_ comparison: Condition.Comparison, _ value: BSONValue, _ collation: Collation?) {
    guard comparison != .equal else {
      self.init(point: value, collation)
      return
    }
    let key = Self.key(value, collation)
    let order = value.type.order
    let (least, greatest) = Self.ends(value)
    let isInside = comparison == .greaterOrEqual || comparison == .lessOrEqual
    let end = End.value(value, isInside: isInside)
    if comparison == .greater || comparison == .greaterOrEqual {
      self.init(
        lower: isInside ? key : KeyRange.successor(of: key), upper: [order + 1], lowerEnd: end,
        upperEnd: .limit(greatest))
    } else {
      self.init(
        lower: [order], upper: isInside ? KeyRange.successor(of: key) : key,
        lowerEnd: .limit(least), upperEnd: end)
    }
  }

  private static func ends(_ value: BSONValue) -> (String, String) {
    switch value {
    case .int32, .int64, .double, .decimal128: ("[-inf.0", "inf.0]")
    case .string: ("[\"\"", "{})")
    case .date: ("[new Date(-9223372036854775808)", "new Date(9223372036854775807)]")
    case .bool: ("[false", "true]")
    default: ("[\(value.type.name) min", "\(value.type.name) max]")
    }
  }

  /// What descends in an index: the same values, from the other side.
  var inverted: KeyRange {
    KeyRange(
      lower: KeyRange.successor(of: upper.map(~)), upper: KeyRange.successor(of: lower.map(~)))
  }

  /// What two lists of intervals have in common; each ascends and does not overlap.
  static func intersection(_ a: [KeyInterval], _ b: [KeyInterval]) -> [KeyInterval] {
    var result: [KeyInterval] = []
    var (left, right) = (a[...], b[...])
    while let first = left.first, let second = right.first {
      let endsFirst = first.upper.lexicographicallyPrecedes(second.upper)
      if endsFirst { left.removeFirst() } else { right.removeFirst() }
      let low = first.lower.lexicographicallyPrecedes(second.lower) ? second : first
      let high = endsFirst ? first : second
      guard low.lower.lexicographicallyPrecedes(high.upper) else { continue }
      result.append(
        KeyInterval(
          lower: low.lower, upper: high.upper, isPoint: first.isPoint || second.isPoint,
          lowerEnd: low.lowerEnd, upperEnd: high.upperEnd))
    }
    return result
  }

  /// Sorted, and without what is there twice.
  static func union(_ intervals: [KeyInterval]) -> [KeyInterval] {
    let sorted = intervals.sorted { $0.lower.lexicographicallyPrecedes($1.lower) }
    var result: [KeyInterval] = []
    for interval in sorted {
      guard let last = result.last, !last.upper.lexicographicallyPrecedes(interval.lower),
        last.upper != interval.lower
      else {
        result.append(interval)
        continue
      }
      if last.upper.lexicographicallyPrecedes(interval.upper) {
        result[result.count - 1].upper = interval.upper
        result[result.count - 1].upperEnd = interval.upperEnd
        result[result.count - 1].isPoint = false
      }
    }
    return result
  }
}

/// Which values of a field a query can match.
struct FieldBounds {
  let collation: Collation?

  /// The intervals that a condition allows; nil if it says nothing about keys.
  func intervals(_ condition: Condition) -> [KeyInterval]? {
    switch condition {
    case .compare(let comparison, let value): return intervals(comparison, value)
    case .oneOf(let values, let patterns):
      var found: [KeyInterval] = []
      for value in values {
        guard let parts = intervals(.equal, value) else { return nil }
        found += parts
      }
      for pattern in patterns {
        guard let part = interval(pattern) else { return nil }
        found.append(part)
      }
      return KeyInterval.union(found)
    case .pattern(let pattern): return interval(pattern).map { [$0] }
    case .elementMeets(let conditions):
      // All of them are about one element. The elements of a nested array have no keys.
      let parts = conditions.filter { !$0.isAboutArray }.compactMap(intervals)
      guard let first = parts.first else { return nil }
      return parts.dropFirst().reduce(first, KeyInterval.intersection)
    default: return nil
    }
  }

  private func intervals(_ comparison: Condition.Comparison, _ value: BSONValue) -> [KeyInterval]? {
    switch value {
    case .null, .undefined:
      guard comparison != .less, comparison != .greater else { return [] }
      return [KeyInterval(point: .undefined, nil), KeyInterval(point: .null, nil)]
    case .array(let elements):
      guard comparison == .equal else { return nil }
      // An array has keys for its elements. The whole is a key only within another array.
      let first = KeyInterval(point: elements.first ?? .undefined, collation)
      return KeyInterval.union([first, KeyInterval(point: value, collation)])
    case .minKey, .maxKey:
      return comparison == .equal ? [KeyInterval(point: value, collation)] : nil
    default: return [KeyInterval(comparison, value, collation)]
    }
  }

  private func interval(_ pattern: Pattern) -> KeyInterval? {
    guard collation == nil, let prefix = pattern.prefix else { return nil }
    let text = String(decoding: prefix, as: UTF8.self)
    let key = [BSONType.string.order] + prefix
    // Regular expressions are matched by themselves, too; those are few and stand elsewhere, so a
    // query for them scans.
    return KeyInterval(
      lower: key, upper: KeyRange.successor(of: key), lowerEnd: .limit("[\"\(text)\""),
      upperEnd: .limit("\"\(text)…\")"))
  }
}
