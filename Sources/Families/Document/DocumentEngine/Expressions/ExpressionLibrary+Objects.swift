import EngineAPI
import UnicodeText

/// Object operators, and accumulators used as expressions.
extension ExpressionLibrary {
  static let objects: [String: ExpressionOperator] = [
    "$mergeObjects": ExpressionOperator(ExpressionOperator.anyCount) {
      (operands, _) throws(EngineError) in
      // A single array operand supplies the documents to merge.
      let parts = operands.count == 1 ? operands[0]?.array?.map { $0 } ?? operands : operands
      var merged = DocumentMerger()
      for part in parts { try merged.add(part) }
      return .document(merged.document)
    },
    "$objectToArray": .one { (value) throws(EngineError) in
      if isNull(value) { return .null }
      guard let document = value?.document else {
        throw .server(
          40390, "$objectToArray requires a document input, found: \(typeName(value))")
      }
      return .array(document.map { ["k": .string($0.name), "v": $0.value] })
    },
    "$arrayToObject": .one(arrayToObject),
    "$bsonSize": .one { (value) throws(EngineError) in
      if isNull(value) { return .null }
      guard let document = value?.document else {
        throw .server(31393, "$bsonSize requires a document input, found: \(typeName(value))")
      }
      return .integer(document.sizeBytes)
    },
    "$binarySize": .one { (value) throws(EngineError) in
      if isNull(value) { return .null }
      if case .binary(let bytes, _)? = value { return .integer(bytes.count) }
      guard let text = value?.text else {
        throw .server(
          51276, "$binarySize requires a string or BinData argument, found: \(typeName(value))")
      }
      return .integer(text.utf8.count)
    },
    "$toHashedIndexKey": .one { (value) throws(EngineError) in
      .int64(ValueHash.hash(value ?? .null))
    },
    "$rand": ExpressionOperator(0...0, isVolatile: true) { (_, scope) throws(EngineError) in
      .double(Double(scope.context.random.next() >> 11) / 9_007_199_254_740_992)
    },
    "$tsSecond": .one { (value) throws(EngineError) in
      if isNull(value) { return .null }
      guard case .timestamp(let timestamp)? = value else {
        throw .server(
          5_687_301,
          " Argument to $tsSecond must be a timestamp, but is "
            + typeName(value))
      }
      return .int64(Int64(timestamp.seconds))
    },
    "$tsIncrement": .one { (value) throws(EngineError) in
      if isNull(value) { return .null }
      guard case .timestamp(let timestamp)? = value else {
        throw .server(
          5_687_302,
          " Argument to $tsIncrement must be a timestamp, but is "
            + typeName(value))
      }
      return .int64(Int64(timestamp.increment))
    },
  ]

  @Sendable
  private static func arrayToObject(_ value: BSONValue?) throws(EngineError) -> BSONValue? {
    if isNull(value) { return .null }
    guard let elements = value?.array else {
      throw .server(40386, "$arrayToObject requires an array input, found: \(typeName(value))")
    }
    var merger = DocumentMerger()
    // The first element determines whether all elements are pairs or `{k, v}` documents.
    let isPairs = elements.first?.array != nil
    for element in elements {
      let (name, value): (BSONValue?, BSONValue?)
      if isPairs {
        guard let pair = element.array else {
          throw .server(
            40396,
            "$arrayToObject requires a consistent input format. Elements must"
              + " all be arrays or all be objects. Array was detected, now found: "
              + typeName(element)
          )
        }
        guard pair.count == 2 else {
          throw .server(
            40397,
            "$arrayToObject requires an array of size 2 arrays,found array of"
              + " size: \(pair.count)")
        }
        (name, value) = (pair[0], pair[1])
      } else {
        guard let document = element.document else {
          throw .server(
            elements[0].type == .document ? 40391 : 40398,
            "Unrecognised input type format for $arrayToObject: "
              + typeName(element))
        }
        (name, value) = (document["k"], document["v"])
        guard document.count == 2, name != nil, value != nil else {
          throw .server(
            document.count == 2 ? 40393 : 40392,
            "$arrayToObject requires an object keys of 'k' and 'v'. Found"
              + " incorrect number of keys:\(document.count)")
        }
      }
      guard case .string(let word)? = name else {
        throw .server(
          isPairs ? 40395 : 40394,
          "$arrayToObject requires an object with keys 'k' and 'v', where the"
            + " value of 'k' must be of type string. Found type: \(typeName(name))")
      }
      guard !word.utf8.contains(0) else {
        throw .server(
          isPairs ? 4_940_400 : 4_940_401, "Key field cannot contain an embedded null byte")
      }
      merger.set(word, value ?? .null)
    }
    return .document(merger.document)
  }
}

/// Merges documents. A repeated field keeps its first position and takes its last value.
struct DocumentMerger {
  private var names: [String] = []
  private var values: [BSONValue] = []
  private var indexesByName: [ExactText: Int] = [:]

  /// - Throws: if the value is neither a document nor null.
  mutating func add(_ value: BSONValue?) throws(EngineError) {
    if value?.isNull ?? true { return }
    guard let document = value?.document else {
      throw .server(
        40400,
        "$mergeObjects requires object inputs, but input"
          + " \(ExpressionLibrary.text(value)) is of type \(ExpressionLibrary.typeName(value))")
    }
    for (name, value) in document { set(name, value) }
  }

  mutating func set(_ name: String, _ value: BSONValue) {
    if let index = indexesByName[ExactText(name)] {
      values[index] = value
    } else {
      indexesByName[ExactText(name)] = names.count
      names.append(name)
      values.append(value)
    }
  }

  var document: BSONDocument { BSONDocument(Array(zip(names, values))) }
}

// MARK: - Accumulators

extension ExpressionLibrary {
  static let accumulators: [String: ExpressionOperator] = [
    "$sum": accumulating { (values, _) throws(EngineError) in
      var sum = RunningSum()
      for value in values { if let number = value?.number { sum.add(number) } }
      return sum.number.value
    },
    "$avg": accumulating { (values, _) throws(EngineError) in
      var (sum, count) = (RunningSum(), 0)
      for value in values {
        guard let number = value?.number else { continue }
        sum.add(number)
        count += 1
      }
      return count == 0 ? .null : sum.mean(count)
    },
    "$min": accumulating { (values, collation) throws(EngineError) in
      values.lazy.filter { !isNull($0) }.min { compare($0, $1, collation) < 0 } ?? .null
    },
    "$max": accumulating { (values, collation) throws(EngineError) in
      var best: BSONValue?
      for value in values
      where !isNull(value) && (best == nil || compare(value, best, collation) > 0) {
        best = value
      }
      return best ?? .null
    },
    "$stdDevPop": accumulating { (values, _) throws(EngineError) in Deviation(values).population },
    "$stdDevSamp": accumulating { (values, _) throws(EngineError) in Deviation(values).sample },
  ]

  /// Wraps an accumulator as an operator over its operands, or over the elements of a single array
  /// operand.
  private static func accumulating(
    _ body: @escaping @Sendable ([BSONValue?], Collation?) throws(EngineError) -> BSONValue?
  ) -> ExpressionOperator {
    ExpressionOperator(ExpressionOperator.anyCount) { (operands, scope) throws(EngineError) in
      let collation = scope.context.collation
      if operands.count == 1, let elements = operands[0]?.array {
        return try body(elements, collation)
      }
      return try body(operands, collation)
    }
  }
}

/// A running standard deviation, computed in one pass.
///
/// **Source:** Welford 1962, as in Knuth, volume 2, 4.2.2.
struct Deviation {
  private(set) var count = 0
  private var mean = 0.0
  private var squares = 0.0

  init() {}

  init(_ values: [BSONValue?]) { for value in values { add(value) } }

  /// Adds a value to the sample. Non-numeric values are ignored.
  mutating func add(_ value: BSONValue?) {
    guard let number = value?.double else { return }
    count += 1
    let difference = number - mean
    if difference != 0 || number.isNaN {
      mean += difference / Double(count)
      squares += difference * (number - mean)
    }
  }

  var population: BSONValue {
    count == 0 ? .null : .double((squares / Double(count)).squareRoot())
  }

  var sample: BSONValue {
    count < 2 ? .null : .double((squares / Double(count - 1)).squareRoot())
  }
}
