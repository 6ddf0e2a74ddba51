import EngineAPI

extension QueryFunction {
  private static let element: TypeRule = { $0.first?.componentType() ?? .text }

  /// Collection functions. `ARRAY[1, 2]`, `MAP('a' := 1)` and `STRUCT(A := 1)` have special syntax.
  static let collections: [QueryFunction] = [
    QueryFunction(
      "ARRAY", 0...1000, { .array($0.first ?? .text) }, "an array: ARRAY[1, 2]", acceptsNull: true
    ) { .list($0) },
    QueryFunction(
      "MAP", 0...1000, { .map($0.dropFirst().first ?? .text) }, "a map: MAP('a' := 1)",
      acceptsNull: true, members),
    QueryFunction(
      "STRUCT", 0...1000, always(.structure([])), "a structure: STRUCT(A := 1)", acceptsNull: true,
      members),
    QueryFunction("ARRAY_LENGTH", 1...1, always(.integer), "the number of elements") {
      $0[0].elements.map { .integer(Int64($0.count)) } ?? .null
    },
    QueryFunction(
      "ARRAY_CONTAINS", 2...2, always(.boolean), "whether the array contains an element"
    ) {
      values in
      values[0].elements.map { .boolean($0.contains { $0.compare(values[1]) == 0 }) } ?? .null
    },
    QueryFunction("ARRAY_MAX", 1...1, element, "the greatest element") {
      extreme($0[0].elements ?? [], sign: 1)
    },
    QueryFunction("ARRAY_MIN", 1...1, element, "the least element") {
      extreme($0[0].elements ?? [], sign: -1)
    },
    QueryFunction(
      "ARRAY_DISTINCT", 1...1, first, "the array without duplicates", metered: distinct),
    QueryFunction(
      "ARRAY_JOIN", 1...2, always(.text), "the elements joined by a delimiter",
      metered: {
        let sign = $0.count > 1 ? $0[1].plainText ?? "" : ","
        return joined(($0[0].elements ?? []).map { $0.plainText ?? "null" }, by: sign, $1)
      }),
    QueryFunction("MAP_KEYS", 1...1, always(.array(.text)), "the keys of a map") {
      guard case .nested(.object(let members)) = $0[0] else { return .null }
      return .list(members.map { .text($0.name) })
    },
    QueryFunction(
      "MAP_VALUES", 1...1, { .array($0.first?.componentType() ?? .text) }, "the values of a map"
    ) {
      guard case .nested(.object(let members)) = $0[0] else { return .null }
      return .list(members.map { QueryValue($0.value) })
    },
  ]

  private static let distinct: MeteredBody = { values, meter in
    var kept: [QueryValue] = []
    for value in values[0].elements ?? [] {
      guard meter.allows() else { return .null }
      if !kept.contains(value) { kept.append(value) }
    }
    return .list(kept)
  }

  /// Builds a map or struct from alternating names and values.
  private static let members: Body = { values in
    .nested(
      .object(
        stride(from: 0, to: values.count - 1, by: 2).map {
          JSON.Member(values[$0].plainText ?? "", values[$0 + 1].json)
        }))
  }
}
