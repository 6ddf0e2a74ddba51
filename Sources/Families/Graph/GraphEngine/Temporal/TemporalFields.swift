import EngineAPI

/// The entries of a map such as `{year: 1984, week: 10}`, validated against each other and against
/// the kind of value being built.
struct TemporalFields {
  /// The alternative field sets that identify a day within a year, largest unit first.
  private static let calendars = [
    ["month", "day"], ["week", "dayOfWeek"], ["quarter", "dayOfQuarter"], ["ordinalDay"],
  ]
  private static let dayNames = ["date", "year"] + calendars.joined()
  private static let timeNames = [
    "time", "hour", "minute", "second", "millisecond", "microsecond", "nanosecond",
  ]
  private static let epochNames = ["epochSeconds", "epochMillis"]
  private static let names = dayNames + timeNames + epochNames + ["datetime", "timezone"]

  private var map = GraphMap()

  subscript(name: String) -> GraphValue? { map[name] }

  /// Reads the map of a temporal function. Keys are case-insensitive, and null is not a value.
  static func read(
    _ map: GraphMap, of owner: String, _ body: (Options) throws(EngineError) -> Void
  ) throws(EngineError) {
    if let entry = map.entries.first(where: \.value.isNull) {
      throw .argument("\(entry.name) must not be null in \(owner)")
    }
    try Options.read(
      .map(map), of: owner, ignoringCase: true, unknownKey: { .argument("No such field: \($0)") },
      body)
  }

  init(_ given: GraphMap, for kind: Temporal.Kind) throws(EngineError) {
    var map = GraphMap()
    try Self.read(given, of: kind.name + "()") { options in
      for name in Self.names where map.entries.count < given.entries.count {
        if let value = options.value(name) { map.entries.append(.init(name: name, value: value)) }
      }
    }
    self.map = map
    let foreign =
      first(of: kind.hasDay ? [] : Self.dayNames) ?? first(of: kind.hasTime ? [] : Self.timeNames)
      ?? first(of: kind == .dateTime ? [] : Self.epochNames)
    if let foreign { throw .argument("Cannot assign \(foreign) of a \(kind.name)") }
    if !kind.hasZone, map["timezone"] != nil {
      throw .argument("Cannot assign time zone if also assigning other fields.")
    }
    try checkExclusive(Self.calendars)
    try checkExclusive([["datetime"], ["epochSeconds"], ["epochMillis"], ["date", "time"]])
  }

  private func first(of names: [String]) -> String? { names.first { map[$0] != nil } }

  private func checkExclusive(_ groups: [[String]]) throws(EngineError) {
    let used = groups.compactMap(first(of:))
    if used.count > 1 { throw .argument("Cannot assign \(used[1]) together with \(used[0])") }
  }

  /// Unless a base value supplies it, a larger unit is required whenever a smaller one is given.
  func require(_ larger: String, for smaller: String...) throws(EngineError) {
    guard map[larger] == nil, let name = first(of: smaller) else { return }
    throw .argument("\(name) cannot be specified without \(larger)")
  }
}
