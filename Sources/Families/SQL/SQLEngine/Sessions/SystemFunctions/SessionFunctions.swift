import DateTime
import EngineAPI
import SQLSyntax

/// Functions that report or change session state.
enum SessionFunctions {
  static var functions: [FunctionDefinition] { infoFunctions + settings + zones + [latency] }

  private static var latency: FunctionDefinition {
    sessionFunction("loupe_latency_ms() float8", .volatile) { _, session in
      session.gateway?.store?.latencyMilliseconds.map(SQLValue.double)
    }
  }

  private static func infoFunction(_ name: String, _ type: String = "name") -> FunctionDefinition {
    function("\(name)() \(type)", .stable) { _, context in
      context.catalog.sessionInfo(name).map { .text($0) } ?? .null
    }
  }

  private static let infoFunctions: [FunctionDefinition] = [
    infoFunction("current_database"), infoFunction("current_schema"), infoFunction("current_user"),
    infoFunction("session_user"),
    function("getpgusername() name", .stable) { _, context in
      context.catalog.sessionInfo("current_user").map { .text($0) } ?? .null
    },
    function("timeofday() text", .volatile) { _, context in
      let now = context.readClock()
      let kind = context.settings.timeZone.kind(at: now)
      let local = now + Int64(kind.secondsEast) * 1_000_000
      var fields = DateTimeFormat.Fields(local: local)
      fields.zoneName = kind.abbreviation
      let template = Array("Dy Mon DD HH24:MI:SS.US YYYY TZ".utf8)
      return .text((try? DateTimeFormat.format(fields, template)) ?? [])
    },
  ]

  private static let settings: [FunctionDefinition] = [
    function("set_config(text, text, bool) text", strict: false, .volatile) {
      a, context throws(EngineError) in
      if a[0].isNull { throw .sql(.nullValueNotAllowed, "SET requires parameter name") }
      let isLocal = !a[2].isNull && a[2].boolean
      let catalog = context.catalog
      context.settings = try catalog.changeSetting(
        a[0].string, to: a[1].isNull ? nil : a[1].string, isLocal: isLocal)
      return catalog.setting(a[0].string).map { .text($0) } ?? .null
    },
    SettingListing.function,
  ]

  private static let zoneOutputs: [FunctionDefinition.Output] = [
    .init(name: "name", type: .text), .init(name: "abbrev", type: .text),
    .init(name: "utc_offset", type: .interval), .init(name: "is_dst", type: .bool),
  ]

  private static func row(_ name: String?, _ kind: TimeZoneRules.LocalTimeType) -> [SQLValue] {
    let offset = Interval(microseconds: Int64(kind.secondsEast) * 1_000_000)
    return (name.map { [.text($0)] } ?? [])
      + [.text(kind.abbreviation), .interval(offset), .bool(kind.isDaylightSaving)]
  }

  private static let zones: [FunctionDefinition] = [
    setFunction("pg_timezone_names() setof record", outputs: zoneOutputs, .stable) {
      _, _, context in
      let now = context.statementTime
      return ListProducer(
        TimeZoneTable.names.compactMap { name in
          SQLTimeZone(name).map { row(name, $0.kind(at: now)) }
        })
    },
    setFunction(
      "pg_timezone_abbrevs() setof record", outputs: Array(zoneOutputs.dropFirst()), .stable
    ) { _, _, context in
      let now = context.statementTime
      let fixed = TimeZoneTable.fixedAbbreviations.map { name, zone in
        TimeZoneRules.LocalTimeType(
          abbreviation: name.uppercased(), secondsEast: zone.secondsEast,
          isDaylightSaving: zone.isDaylightSaving)
      }
      let named = TimeZoneTable.zoneAbbreviations.compactMap { name, zone in
        SQLTimeZone(zone).map { zone in
          var kind = zone.kind(at: now)
          kind.abbreviation = name.uppercased()
          return kind
        }
      }
      let sorted = (fixed + named).sorted { $0.abbreviation < $1.abbreviation }
      return ListProducer(sorted.map { row(nil, $0) })
    },
  ]
}
