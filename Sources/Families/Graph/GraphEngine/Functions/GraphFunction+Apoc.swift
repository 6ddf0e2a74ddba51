import DateTime
import EngineAPI

/// APOC's functions that examples lean on: over lists, maps, texts and moments.
extension GraphFunction {
  private typealias Values = [GraphValue]

  /// Of lists; null if one of them is.
  private static func lists(
    _ name: String, _ count: Int, _ result: ValueType,
    _ compute:
      @escaping @Sendable ([[GraphValue]], QueryContext) throws(EngineError) -> GraphValue
  ) -> GraphFunction {
    .many("apoc.coll." + name, count...count, result) { (arguments, frame) throws(EngineError) in
      var lists: [[GraphValue]] = []
      for argument in arguments {
        guard let values = try Lists.values(of: argument) else { return .null }
        lists.append(values)
      }
      return try compute(lists, frame.context)
    }
  }

  private static func texts(
    _ name: String, _ result: ValueType,
    _ compute:
      @escaping @Sendable ([UInt8], [UInt8], QueryContext) throws(EngineError) -> GraphValue
  ) -> GraphFunction {
    .many("apoc.text." + name, 2...2, result) { (arguments, frame) throws(EngineError) in
      guard case .text(let first) = arguments[0], case .text(let second) = arguments[1] else {
        return .null
      }
      return try compute(first, second, frame.context)
    }
  }

  /// Values each once, in their order.
  /// - Parameter isKept: whether those are kept that are among `others`, or the rest.
  private static func distinct(
    _ values: [GraphValue], among others: [GraphValue] = [], isKept: Bool = false,
    _ context: QueryContext
  ) throws(EngineError) -> GraphValue {
    let (known, seen) = (ValueTable(columnCount: 1), ValueTable(columnCount: 1))
    for value in others {
      try context.step()
      _ = known.insert(value)
    }
    var kept: [GraphValue] = []
    for value in values {
      try context.step()
      guard known.contains(value) == isKept, seen.insert(value) else { continue }
      kept.append(value)
    }
    return .list(kept)
  }

  private static func total(_ values: [GraphValue], _ context: QueryContext) throws(EngineError)
    -> GraphValue
  {
    var total = GraphValue.integer(0)
    for value in values { total = try Arithmetic.apply(.add, total, value, context) }
    return total
  }

  @Sendable private static func distance(
    _ first: [UInt8], _ second: [UInt8], _ context: QueryContext
  ) throws(EngineError) -> GraphValue {
    .integer(Int64(try editDistance(first, second, context)))
  }

  private static func editDistance(_ a: [UInt8], _ b: [UInt8], _ context: QueryContext)
    throws(EngineError) -> Int
  {
    let (a, b) = (Texts.characters(a).map(\.value), Texts.characters(b).map(\.value))
    return try EditDistance().between(a, b) { () throws(EngineError) in try context.poll() }
  }

  /// Pairs of letters that two texts share, of all that they have.
  private static func diceSimilarity(_ a: [UInt8], _ b: [UInt8], _ context: QueryContext)
    throws(EngineError) -> Double
  {
    func pairs(_ text: [UInt8]) throws(EngineError) -> [UInt64] {
      try context.charge(16 * text.count)
      var pairs: [UInt64] = []
      var last: UInt64?
      for character in String(decoding: text, as: UTF8.self).unicodeScalars {
        try context.checkInterrupt()
        let upper = UInt64(character.properties.uppercaseMapping.unicodeScalars.first?.value ?? 0)
        if let last, character != " " { pairs.append(last << 32 | upper) }
        last = character == " " ? nil : upper
      }
      return pairs
    }
    let (first, second) = (try pairs(a), try pairs(b))
    var left = second.reduce(into: [UInt64: Int]()) { $0[$1, default: 0] += 1 }
    var shared = 0
    for pair in first {
      guard let count = left[pair], count > 0 else { continue }
      left[pair] = count - 1
      shared += 1
    }
    let all = first.count + second.count
    return all == 0 ? 0 : 2 * Double(shared) / Double(all)
  }

  static let apocFunctions: [GraphFunction] =
    [
      lists("toSet", 1, .list) { (lists, context) throws(EngineError) in
        try distinct(lists[0], context)
      },
      lists("sort", 1, .list) { (lists, context) throws(EngineError) in
        .list(try context.sorted(lists[0]))
      },
      lists("max", 1, .any) { lists, _ in lists[0].max(by: GraphValue.precedes) ?? .null },
      lists("min", 1, .any) { lists, _ in lists[0].min(by: GraphValue.precedes) ?? .null },
      lists("sum", 1, .any) { (lists, context) throws(EngineError) in try total(lists[0], context)
      },
      lists("avg", 1, .float) { (lists, context) throws(EngineError) in
        lists[0].isEmpty
          ? .null
          : Arithmetic.number(try total(lists[0], context)).map {
            .float($0 / Double(lists[0].count))
          }
            ?? .null
      },
      lists("flatten", 1, .list) { lists, _ in
        .list(
          lists[0].flatMap { value -> Values in
            if case .list(let inner) = value { inner } else { [value] }
          })
      },
      lists("union", 2, .list) { (lists, context) throws(EngineError) in
        try distinct(lists[0] + lists[1], context)
      },
      lists("intersection", 2, .list) { (lists, context) throws(EngineError) in
        try distinct(lists[0], among: lists[1], isKept: true, context)
      },
      lists("subtract", 2, .list) { (lists, context) throws(EngineError) in
        try distinct(lists[0], among: lists[1], context)
      },
      lists("zip", 2, .list) { lists, _ in
        .list(zip(lists[0], lists[1]).map { .list([$0, $1]) })
      },
      .many("apoc.coll.contains", 2...2, .boolean) { (arguments, _) throws(EngineError) in
        guard let values = try Lists.values(of: arguments[0]) else { return .null }
        return .boolean(Lists.contains(values, arguments[1]) == true)
      },
      texts("sorensenDiceSimilarity", .float) { (first, second, context) throws(EngineError) in
        .float(try diceSimilarity(first, second, context))
      },
      texts("levenshteinDistance", .integer, distance), texts("distance", .integer, distance),
      texts("levenshteinSimilarity", .float) { (first, second, context) throws(EngineError) in
        let length = max(1, Texts.count(first), Texts.count(second))
        let distance = try editDistance(first, second, context)
        return .float(1 - Double(distance) / Double(length))
      },
      .many("apoc.text.join", 2...2, .text) { (arguments, frame) throws(EngineError) in
        guard let parts = try Lists.values(of: arguments[0]) else { return .null }
        try frame.context.claim(2 * parts.count * (16 + (try frame.context.measure(arguments[1]))))
        return .text(
          parts.filter { !$0.isNull }.map(ValueText.plain)
            .joined(separator: ValueText.plain(arguments[1])))
      },
      .many("apoc.text.bytes", 1...2, .list) { (arguments, _) throws(EngineError) in
        guard case .text(let text) = arguments[0] else {
          if arguments[0].isNull { return .null }
          throw .type("apoc.text.bytes() takes a String, not \(arguments[0].typeNameWithArticle)")
        }
        switch arguments.count > 1 ? ValueText.plain(arguments[1]).uppercased() : "UTF-8" {
        case "UTF-8": return .bytes(text)
        case "ISO-8859-1":
          return .bytes(
            Texts.characters(text).map { UInt8(exactly: $0.value) ?? UInt8(ascii: "?") })
        case let name: throw .unsupported("the character set \(name)")
        }
      },
      .one("apoc.text.capitalize", [.text], .text) { (value, _) throws(EngineError) in
        let text = ValueText.plain(value)
        return .text(text.prefix(1).uppercased() + text.dropFirst())
      },
      .many("apoc.create.uuid", 0...0, .text) { (arguments, frame) throws(EngineError) in
        guard case .many(let make)? = GraphFunction.all["randomuuid"]?.body else { return .null }
        return try make(arguments, frame)
      },
    ] + mapFunctions + momentFunctions

  // Maps.

  private static let mapFunctions: [GraphFunction] = [
    .many("apoc.map.merge", 2...2, .map) { (arguments, frame) throws(EngineError) in
      var map = GraphMap(arguments[0])
      for entry in GraphMap(arguments[1]).entries {
        try frame.context.checkInterrupt()
        map.set(entry.name, entry.value)
      }
      return .map(map)
    },
    .many("apoc.map.fromPairs", 1...1, .map) { (arguments, frame) throws(EngineError) in
      var map = GraphMap()
      for case .list(let pair) in try Lists.values(of: arguments[0]) ?? [] where pair.count == 2 {
        try frame.context.checkInterrupt()
        map.set(ValueText.plain(pair[0]), pair[1])
      }
      return .map(map)
    },
    .many("apoc.map.fromLists", 2...2, .map) { (arguments, frame) throws(EngineError) in
      var map = GraphMap()
      let (names, values) = (
        try Lists.values(of: arguments[0]) ?? [], try Lists.values(of: arguments[1]) ?? []
      )
      for (name, value) in zip(names, values) {
        try frame.context.checkInterrupt()
        map.set(ValueText.plain(name), value)
      }
      return .map(map)
    },
    .many("apoc.map.setKey", 3...3, .map) { (arguments, _) throws(EngineError) in
      var map = GraphMap(arguments[0])
      map.set(ValueText.plain(arguments[1]), arguments[2])
      return .map(map)
    },
    .many("apoc.map.removeKey", 2...2, .map) { (arguments, _) throws(EngineError) in
      let name = ValueText.plain(arguments[1])
      return .map(GraphMap(entries: GraphMap(arguments[0]).entries.filter { $0.name != name }))
    },
    .one("apoc.convert.fromJsonMap", [.text], .map) { (value, _) throws(EngineError) in
      try json(value)
    },
    .one("apoc.convert.fromJsonList", [.text], .list) { (value, _) throws(EngineError) in
      try json(value)
    },
    .one("apoc.convert.toJson", [], .text) { (value, frame) throws(EngineError) in
      .text(try json(of: value, frame).serialized())
    },
  ]

  private static func json(_ text: GraphValue) throws(EngineError) -> GraphValue {
    let text = ValueText.plain(text)
    do throws(JSON.SyntaxError) { return GraphValue(try JSON(parsing: text)) } catch {
      throw .argument(
        "Invalid JSON: \(Excerpt.line(of: Array(text.utf8)[...], lengthMax: 40))")
    }
  }

  private static func json(of value: GraphValue, _ frame: Frame) throws(EngineError) -> JSON {
    switch value {
    case .null: return .null
    case .boolean(let value): return .bool(value)
    case .integer(let value): return .number(String(value))
    case .float(let value): return value.isFinite ? .number(ValueText.plain(.float(value))) : .null
    case .bytes: return try json(of: value.unpacked, frame)
    case .list(let values):
      var items: [JSON] = []
      for value in values { items.append(try json(of: value, frame)) }
      return .array(items)
    case .map, .node, .relationship:
      var members: [JSON.Member] = []
      for entry in try Entities.properties(of: value, frame).entries {
        members.append(JSON.Member(entry.name, try json(of: entry.value, frame)))
      }
      return .object(members)
    case .text, .temporal, .point, .path: return .string(ValueText.plain(value))
    }
  }

  // Moments as numbers.

  private static let units: [String: Int64] = [
    "ms": 1, "milli": 1, "s": 1000, "second": 1000, "m": 60_000, "minute": 60_000, "h": 3_600_000,
    "hour": 3_600_000, "d": 86_400_000, "day": 86_400_000,
  ]

  private static let momentFunctions: [GraphFunction] = [
    .many("apoc.date.currentTimestamp", 0...0, .integer) { (_, frame) throws(EngineError) in
      .integer(frame.context.now)
    },
    .many("apoc.date.format", 1...3, .text) { (arguments, _) throws(EngineError) in
      guard case .integer(let count) = arguments[0] else { return .null }
      let unit = units[arguments.count > 1 ? ValueText.plain(arguments[1]) : "ms"] ?? 1
      let (milliseconds, hasOverflowed) = count.multipliedReportingOverflow(by: unit)
      guard !hasOverflowed else { throw .argument("Invalid timestamp: \(count)") }
      let (seconds, rest) = Calendar.floorDivide(milliseconds, 1000)
      let moment = Temporal.dateTime(
        unixSeconds: Int(seconds), nanoseconds: Int(rest) * 1_000_000, zone: .utc)
      return .text(
        text(
          of: moment, arguments.count > 2 ? ValueText.plain(arguments[2]) : "yyyy-MM-dd HH:mm:ss"))
    },
  ]

  /// Runs of a letter stand for a part, as in Java: `yyyy-MM-dd`.
  private static func text(of moment: Temporal, _ pattern: String) -> String {
    let parts: [Character: String] = [
      "y": "year", "M": "month", "d": "day", "H": "hour", "m": "minute", "s": "second",
      "S": "millisecond",
    ]
    var (text, rest) = ("", pattern[...])
    while let letter = rest.first {
      let run = rest.prefix { $0 == letter }
      rest = rest.dropFirst(run.count)
      guard let part = parts[letter], case .integer(let number)? = moment[part] else {
        text += run.filter { $0 != "'" }
        continue
      }
      text += zeroPadded(number, width: run.count)
    }
    return text
  }
}
