/// A range of values of one field, encoded by ``KeyEncoder``: from `lower`, inclusive, to `upper`,
/// exclusive.
struct KeyInterval {
  var lower: [UInt8]
  var upper: [UInt8]
  var lowerEnd: End
  var upperEnd: End

  /// An interval endpoint as `explain` prints it. The text is built on demand.
  struct End {
    var value: BSONValue
    /// Replaces the value's text, for the limits of a type.
    var label: String?
    var isInclusive: Bool

    var text: String { label ?? ExtendedJSONWriter.text(of: value) }
    var flipped: End { End(value: value, label: label, isInclusive: !isInclusive) }

    static func limit(_ label: String, isInclusive: Bool = true) -> End {
      End(value: .null, label: label, isInclusive: isInclusive)
    }
  }

  /// Sorts after every byte that can follow a complete value. A larger value with the same prefix
  /// (an inexact number, or a string with a zero byte) continues with this byte or a larger one.
  static let afterValue: UInt8 = 0xFE

  static let all = KeyInterval(
    lower: [BSONType.minKey.order], upper: [BSONType.maxKey.order, afterValue],
    lowerEnd: .limit("MinKey"), upperEnd: .limit("MaxKey"))

  /// The keys of missing fields, `null` and empty arrays.
  static let nulls = [KeyInterval(point: .undefined, nil), KeyInterval(point: .null, nil)]

  var isAll: Bool { lower == Self.all.lower && upper == Self.all.upper }

  /// Whether it holds exactly one value.
  var isPoint: Bool {
    upper.count == lower.count + 1 && upper.last == Self.afterValue && upper.starts(with: lower)
  }

  /// Whether it holds the key of a missing field.
  var hasNull: Bool { contains([BSONType.null.order]) }

  func contains(_ key: [UInt8]) -> Bool {
    !key.lexicographicallyPrecedes(lower) && key.lexicographicallyPrecedes(upper)
  }

  func contains(_ other: KeyInterval) -> Bool {
    !other.lower.lexicographicallyPrecedes(lower) && !upper.lexicographicallyPrecedes(other.upper)
  }

  /// Whether it holds values of any type from `first` to `last`.
  func overlaps(_ first: BSONType, through last: BSONType) -> Bool {
    lower.lexicographicallyPrecedes([last.order + 1])
      && [first.order].lexicographicallyPrecedes(upper)
  }

  /// `[5, inf.0]`, or `[inf.0, 5]` if a scan reads it in descending order.
  func text(isReversed: Bool) -> String {
    let (start, end) = isReversed ? (upperEnd, lowerEnd) : (lowerEnd, upperEnd)
    return (start.isInclusive ? "[" : "(") + start.text + ", " + end.text
      + (end.isInclusive ? "]" : ")")
  }

  /// The bytes that an ascending or descending field of an index stores for these values.
  func stored(isDescending: Bool) -> KeyRange {
    guard isDescending else { return KeyRange(lower: lower, upper: upper) }
    return KeyRange(
      lower: KeyRange.successor(of: upper.map(~)), upper: KeyRange.successor(of: lower.map(~)))
  }

  /// The stored byte range for a single encoded value.
  static func stored(point key: [UInt8], isDescending: Bool) -> KeyRange {
    var point = all
    (point.lower, point.upper) = (key, key + [afterValue])
    return point.stored(isDescending: isDescending)
  }

  static func key(_ value: BSONValue, _ collation: Collation?) -> [UInt8] {
    var encoder = KeyEncoder(collation: collation)
    encoder.append(value)
    return encoder.bytes
  }
}

// MARK: - Construction

extension KeyInterval {
  init(point value: BSONValue, _ collation: Collation?) {
    let key = Self.key(value, collation)
    let end = End(value: value, isInclusive: true)
    self.init(lower: key, upper: key + [Self.afterValue], lowerEnd: end, upperEnd: end)
  }

  /// All values that sort as one type. For numbers, that includes NaN.
  init(type: BSONType) {
    let (least, greatest): (String, End) =
      switch type {
      case .int32, .int64, .double, .decimal128: ("nan.0", .limit("inf.0"))
      case .string, .symbol: ("\"\"", .limit("{}", isInclusive: false))
      case .document: ("{}", .limit("[]", isInclusive: false))
      case .date: ("new Date(-9223372036854775808)", .limit("new Date(9223372036854775807)"))
      case .bool: ("false", .limit("true"))
      case .objectID:
        ("ObjectId('000000000000000000000000')", .limit("ObjectId('ffffffffffffffffffffffff')"))
      default: ("\(type.name) min", .limit("\(type.name) max"))
      }
    self.init(
      lower: [type.order], upper: [type.order + 1], lowerEnd: .limit(least), upperEnd: greatest)
  }

  /// The values of this interval that compare with `value` in the given way.
  func restricted(_ comparison: Condition.Comparison, _ value: BSONValue, _ collation: Collation?)
    -> [KeyInterval]
  {
    let point = KeyInterval(point: value, collation)
    var part = self
    switch comparison {
    case .equal: return [point]
    case .greater: (part.lower, part.lowerEnd) = (point.upper, point.upperEnd.flipped)
    case .greaterOrEqual: (part.lower, part.lowerEnd) = (point.lower, point.lowerEnd)
    case .less: (part.upper, part.upperEnd) = (point.lower, point.lowerEnd.flipped)
    case .lessOrEqual: (part.upper, part.upperEnd) = (point.upper, point.upperEnd)
    }
    return part.lower.lexicographicallyPrecedes(part.upper) ? [part] : []
  }
}

// MARK: - Sorted lists of disjoint intervals

extension KeyInterval {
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
          lower: low.lower, upper: high.upper, lowerEnd: low.lowerEnd, upperEnd: high.upperEnd))
    }
    return result
  }

  /// Sorts any intervals and merges those that overlap or touch.
  static func union(_ intervals: [KeyInterval]) -> [KeyInterval] {
    var result: [KeyInterval] = []
    for interval in intervals.sorted(by: { $0.lower.lexicographicallyPrecedes($1.lower) }) {
      guard let last = result.last, !last.upper.lexicographicallyPrecedes(interval.lower) else {
        result.append(interval)
        continue
      }
      if last.upper.lexicographicallyPrecedes(interval.upper) {
        result[result.count - 1].upper = interval.upper
        result[result.count - 1].upperEnd = interval.upperEnd
      }
    }
    return result
  }

  static func complement(_ intervals: [KeyInterval]) -> [KeyInterval] {
    var (gaps, rest) = ([KeyInterval](), all)
    for interval in intervals {
      var gap = rest
      (gap.upper, gap.upperEnd) = (interval.lower, interval.lowerEnd.flipped)
      gaps.append(gap)
      (rest.lower, rest.lowerEnd) = (interval.upper, interval.upperEnd.flipped)
    }
    return (gaps + [rest]).filter {
      // No value sorts between undefined and null.
      $0.lower.lexicographicallyPrecedes($0.upper)
        && ($0.lower != nulls[0].upper || $0.upper != nulls[1].lower)
    }
  }
}
