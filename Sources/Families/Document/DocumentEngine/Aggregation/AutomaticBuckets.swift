import EngineAPI

/// `$bucketAuto`: distributes documents as evenly as possible over buckets, keeping equal values
/// together.
///
/// **Source:** MongoDB 7.0, document_source_bucket_auto.cpp.
struct AutomaticBuckets {
  private let countMax: Int
  private let rounder: Granularity?
  private let key: Expression
  private let scope: ExpressionScope

  init(countMax: Int, _ rounder: Granularity?, _ key: Expression, _ scope: ExpressionScope) {
    self.countMax = countMax
    self.rounder = rounder
    self.key = key
    self.scope = scope
  }

  private struct Bucket {
    var minimum: BSONValue
    var maximum: BSONValue
    var documents: [BSONDocument]
  }

  func run(
    _ documents: [BSONDocument], _ next: any Stage,
    _ accumulators: () throws(EngineError) -> [(name: String, accumulator: any Accumulator)]
  ) throws(EngineError) {
    try scope.context.check(.bucketAuto, documents: documents)
    for bucket in try buckets(documents) {
      let fields = try accumulators()
      for field in fields { try field.accumulator.begin(key: nil) }
      for document in bucket.documents {
        try document.withView { (view) throws(EngineError) in
          scope.enter(view.start)
          for field in fields { try field.accumulator.add(0, scope) }
        }
      }
      var result: BSONDocument = ["_id": ["min": bucket.minimum, "max": bucket.maximum]]
      for field in fields { result.append(field.name, try field.accumulator.value(0) ?? .null) }
      if try !next.take(result) { return }
    }
  }

  private func sorted(_ documents: [BSONDocument]) throws(EngineError)
    -> [(key: BSONValue, document: BSONDocument)]
  {
    var items: [(key: BSONValue, number: Int, document: BSONDocument)] = []
    for (number, document) in documents.enumerated() {
      let value = try document.withView { (view) throws(EngineError) in
        scope.enter(view.start)
        return try key.evaluate(scope) ?? .null
      }
      if rounder != nil {
        guard let number = value.double, !number.isNaN else {
          throw .server(
            value.isNumber ? 40259 : 40258,
            "$bucketAuto can specify a 'granularity' with numeric boundaries only,"
              + " but found a value with type: \(value.type.name)")
        }
        guard number >= 0 else {
          throw .server(
            40260,
            "$bucketAuto can specify a 'granularity' with numeric boundaries only,"
              + " but found a negative value")
        }
      }
      items.append((value, number, document))
    }
    items.sort { a, b in
      let order = compare(a.key, b.key)
      return order != 0 ? order < 0 : a.number < b.number
    }
    return items.map { ($0.key, $0.document) }
  }

  private func compare(_ a: BSONValue, _ b: BSONValue) -> Int {
    ExpressionLibrary.compare(a, b, scope.context.collation)
  }

  private func buckets(_ documents: [BSONDocument]) throws(EngineError) -> [Bucket] {
    let items = try sorted(documents)
    let size = max(1, Int((Double(items.count) / Double(countMax)).rounded()))
    var buckets: [Bucket] = []
    var index = 0
    while index < items.count, buckets.count < countMax {
      let start = index
      let isLast = buckets.count == countMax - 1
      index = isLast ? items.count : min(index + size, items.count)
      var greatest = items[index - 1].key
      if let rounder {
        let boundary = rounder.roundUp(greatest)
        while index < items.count, BSONOrder.compare(boundary, items[index].key) > 0 { index += 1 }
        greatest = boundary
        if boundary.double == 0 {
          // Zero rounds to itself, so its bucket ends just below the next value.
          while index < items.count, items[index].key.double == 0 { index += 1 }
          if index < items.count { greatest = rounder.roundDown(items[index].key) }
        }
      } else {
        while index < items.count, compare(greatest, items[index].key) == 0 { index += 1 }
      }
      var least = items[start].key
      if let last = buckets.last {
        if rounder != nil {
          least = last.maximum
        } else {
          buckets[buckets.count - 1].maximum = least
        }
      }
      buckets.append(
        Bucket(
          minimum: least, maximum: greatest, documents: items[start..<index].map(\.document)))
    }
    if let rounder, !buckets.isEmpty { buckets[0].minimum = rounder.roundDown(buckets[0].minimum) }
    return buckets
  }
}
