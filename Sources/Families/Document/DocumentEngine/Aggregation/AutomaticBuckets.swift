import EngineAPI

/// `$bucketAuto`: as many documents in each bucket as can be, equal values together.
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
    var least: BSONValue
    var greatest: BSONValue
    var documents: [BSONDocument]
  }

  func run(
    _ documents: [BSONDocument], _ next: any Stage,
    _ accumulators: () throws(EngineError) -> [(name: String, accumulator: any Accumulator)]
  ) throws(EngineError) {
    for bucket in try buckets(documents) {
      let fields = try accumulators()
      for field in fields { field.accumulator.begin() }
      for document in bucket.documents {
        try document.withView { (view) throws(EngineError) in
          scope.enter(view.start)
          for field in fields { try field.accumulator.add(0, scope) }
        }
      }
      var result: BSONDocument = ["_id": ["min": bucket.least, "max": bucket.greatest]]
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
            40258,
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
      let order = BSONOrder.compare(a.key, b.key)
      return order != 0 ? order < 0 : a.number < b.number
    }
    return items.map { ($0.key, $0.document) }
  }

  private func buckets(_ documents: [BSONDocument]) throws(EngineError) -> [Bucket] {
    let items = try sorted(documents)
    let size = max(1, Int((Double(items.count) / Double(countMax)).rounded()))
    var buckets: [Bucket] = []
    var place = 0
    while place < items.count, buckets.count < countMax {
      let start = place
      let isLast = buckets.count == countMax - 1
      place = isLast ? items.count : min(place + size, items.count)
      var greatest = items[place - 1].key
      if let rounder {
        let boundary = rounder.up(greatest)
        while place < items.count, BSONOrder.compare(boundary, items[place].key) > 0 { place += 1 }
        if place < items.count { greatest = boundary } else { greatest = items[place - 1].key }
      } else {
        while place < items.count, BSONOrder.compare(greatest, items[place].key) == 0 { place += 1 }
      }
      var least = items[start].key
      if let last = buckets.last {
        if rounder != nil {
          least = last.greatest
        } else {
          buckets[buckets.count - 1].greatest = least
        }
      }
      buckets.append(
        Bucket(
          least: least, greatest: greatest, documents: items[start..<place].map(\.document)))
    }
    if let rounder, !buckets.isEmpty {
      buckets[0].least = rounder.down(buckets[0].least)
      buckets[buckets.count - 1].greatest = rounder.up(buckets[buckets.count - 1].greatest)
    }
    return buckets
  }
}

/// Preferred numbers, at which buckets may begin.
///
/// **Source:** ISO 3 (Renard series), IEC 60063 (E series).
struct Granularity {
  /// Within one power of ten; empty for the powers of two.
  private let series: [Double]

  private static let named: [String: [Double]] = [
    "POWERSOF2": [], "1-2-5": [10, 20, 50], "R5": [10, 16, 25, 40, 63],
    "R10": [100, 125, 160, 200, 250, 315, 400, 500, 630, 800],
    "R20": [
      100, 112, 125, 140, 160, 180, 200, 224, 250, 280, 315, 355, 400, 450, 500, 560, 630, 710, 800,
      900,
    ],
    "R40": [
      100, 106, 112, 118, 125, 132, 140, 150, 160, 170, 180, 190, 200, 212, 224, 236, 250, 265, 280,
      300, 315, 335, 355, 375, 400, 425, 450, 475, 500, 530, 560, 600, 630, 670, 710, 750, 800, 850,
      900, 950,
    ],
    "R80": [
      100, 103, 106, 109, 112, 115, 118, 122, 125, 128, 132, 136, 140, 145, 150, 155, 160, 165, 170,
      175, 180, 185, 190, 195, 200, 206, 212, 218, 224, 230, 236, 243, 250, 258, 265, 272, 280, 290,
      300, 307, 315, 325, 335, 345, 355, 365, 375, 387, 400, 412, 425, 437, 450, 462, 475, 487, 500,
      515, 530, 545, 560, 580, 600, 615, 630, 650, 670, 690, 710, 730, 750, 775, 800, 825, 850, 875,
      900, 925, 950, 975,
    ],
    "E6": [10, 15, 22, 33, 47, 68],
    "E12": [10, 12, 15, 18, 22, 27, 33, 39, 47, 56, 68, 82],
    "E24": [
      10, 11, 12, 13, 15, 16, 18, 20, 22, 24, 27, 30, 33, 36, 39, 43, 47, 51, 56, 62, 68, 75, 82,
      91,
    ],
    "E48": fine(48), "E96": fine(96), "E192": fine(192),
  ]

  /// The finer series are powers of a root of ten, rounded to three digits, with one exception.
  private static func fine(_ count: Int) -> [Double] {
    (0..<count).map { step in
      let value = (100 * Math.pow(10, Double(step) / Double(count))).rounded()
      return value == 919 ? 920 : value
    }
  }

  init(_ value: BSONValue) throws(EngineError) {
    guard let name = value.text else {
      throw .server(
        40261,
        "The $bucketAuto 'granularity' field must be a string, but found type: "
          + "\(value.type.name).")
    }
    guard let series = Self.named[name] else {
      throw .server(40257, "Unknown rounding granularity '\(name)'")
    }
    self.series = series
  }

  /// The least preferred number above a value.
  func up(_ value: BSONValue) -> BSONValue {
    guard let number = value.double, number > 0 else { return value }
    return .double(neighbour(of: number) { candidates in candidates.first { $0 > number } })
  }

  /// The greatest preferred number below a value.
  func down(_ value: BSONValue) -> BSONValue {
    guard let number = value.double, number > 0 else { return value }
    return .double(neighbour(of: number) { candidates in candidates.last { $0 < number } })
  }

  private func neighbour(of number: Double, _ pick: ([Double]) -> Double?) -> Double {
    if series.isEmpty {
      let exponent = Double(number.exponent)
      return pick((-1...1).map { Math.pow(2, exponent + Double($0)) }) ?? number
    }
    let exponent = (Math.log(number / series[0]) / Math.log(10)).rounded(.down)
    let candidates = (-1...1).flatMap { step in
      series.map { $0 * Math.pow(10, exponent + Double(step)) }
    }
    return pick(candidates) ?? number
  }
}
