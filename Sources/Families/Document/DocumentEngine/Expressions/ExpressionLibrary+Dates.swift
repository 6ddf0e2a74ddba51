import DateTime
import EngineAPI

/// Date operators, such as `{$year: "$at"}` and `{$year: {date: "$at", timezone: "Europe/Paris"}}`.
extension ExpressionLibrary {
  /// Converts a date, timestamp or ObjectId to milliseconds since the Unix epoch.
  static func instant(_ value: BSONValue?) throws(EngineError) -> Int64 {
    switch value {
    case .date(let milliseconds)?: return milliseconds
    case .timestamp(let timestamp)?: return Int64(timestamp.seconds) * 1000
    case .objectID(let id)?: return Int64(id.seconds) * 1000
    default: throw .server(16006, "can't convert from BSON type \(typeName(value)) to Date")
    }
  }

  /// - Returns: the time zone, UTC if none is given, or nil if the operand is null.
  static func zone(_ value: BSONValue?, isGiven: Bool, _ name: String, code: Int = 40517)
    throws(EngineError)
    -> TimeZone?
  {
    guard isGiven else { return .utc }
    if isNull(value) { return nil }
    guard let text = value?.text else {
      throw .server(
        code,
        "\(name) requires a string for the timezone argument, but was given a"
          + " \(typeName(value)) (\(self.text(value)))")
    }
    return try TimeZone(text)
  }
}

extension SpecialExpressions {
  static let datesByName: [String: Parse] = [
    "$year": part("$year") { .integer($0.date.year) },
    "$month": part("$month") { .integer($0.date.month) },
    "$dayOfMonth": part("$dayOfMonth") { .integer($0.date.day) },
    "$hour": part("$hour") { .integer($0.hour) },
    "$minute": part("$minute") { .integer($0.minute) },
    "$second": part("$second") { .integer($0.second) },
    "$millisecond": part("$millisecond") { .integer($0.millisecond) },
    "$dayOfYear": part("$dayOfYear") { .integer($0.dayOfYear) },
    "$dayOfWeek": part("$dayOfWeek") { .integer($0.dayOfWeek) },
    "$week": part("$week") { .integer($0.week) },
    "$isoDayOfWeek": part("$isoDayOfWeek") { .integer($0.isoDayOfWeek) },
    "$isoWeek": part("$isoWeek") { .integer($0.isoWeek.week) },
    "$isoWeekYear": part("$isoWeekYear") { .int64(Int64($0.isoWeek.year)) },
    "$dateToString": named(
      "$dateToString", unknown: 18534, notObject: 18629, required: ["date": 18628],
      optional: ["format", "timezone", "onNull"], dateToString),
    "$dateFromString": named(
      "$dateFromString", unknown: 40541, notObject: 40540, required: ["dateString": 40542],
      optional: ["format", "timezone", "onError", "onNull"], dateFromString),
    "$dateToParts": named(
      "$dateToParts", unknown: 40520, notObject: 40524, required: ["date": 40522],
      optional: ["timezone", "iso8601"], dateToParts),
    "$dateFromParts": named(
      "$dateFromParts", unknown: 40518, notObject: 40519, required: [:],
      optional: DateParts.names + ["timezone"], DateParts.dateFromParts),
    "$dateAdd": adding("$dateAdd", sign: 1), "$dateSubtract": adding("$dateSubtract", sign: -1),
    "$dateDiff": named(
      "$dateDiff", unknown: 5_166_302, notObject: 5_166_301,
      required: ["startDate": 5_166_303, "endDate": 5_166_304, "unit": 5_166_305],
      optional: ["timezone", "startOfWeek"]
    ) { (operands, _) throws(EngineError) in try DateUnit.difference(operands) },
    "$dateTrunc": named(
      "$dateTrunc", unknown: 5_439_008, notObject: 5_439_007,
      required: ["date": 5_439_009, "unit": 5_439_010],
      optional: ["binSize", "timezone", "startOfWeek"]
    ) { (operands, _) throws(EngineError) in try DateUnit.truncate(operands) },
    "$convert": conversion,
  ]

  private static func adding(_ name: String, sign: Int) -> Parse {
    named(
      name, unknown: 5_166_401, notObject: 5_166_400,
      required: ["startDate": 5_166_402, "unit": 5_166_402, "amount": 5_166_402],
      optional: ["timezone"]
    ) { (operands, _) throws(EngineError) in try DateUnit.add(operands, name, sign: sign) }
  }

  private static func part(_ name: String, _ body: @escaping @Sendable (LocalTime) -> BSONValue)
    -> Parse
  {
    { (parser, value) throws(EngineError) in
      var (date, zone) = (value, BSONValue?.none)
      if let document = value.document, document.firstName?.hasPrefix("$") != true {
        (date, zone) = try parser.arguments(value, of: name, unknown: 40535) {
          ($0.required("date", missing: 40539), $0.value("timezone"))
        }
      } else if let list = value.array {
        guard list.count == 1 else {
          throw .server(
            40536,
            "\(name) accepts exactly one argument if given an array, but was given"
              + " \(list.count)")
        }
        date = list[0]
      }
      let parts = [try parser.parse(date), try parser.parse(zone ?? .null)]
      let hasZone = zone != nil
      return try parser.folded(parts) { (values, _) throws(EngineError) in
        if ExpressionLibrary.isNull(values[0]) { return .null }
        let instant = try ExpressionLibrary.instant(values[0])
        guard let zone = try ExpressionLibrary.zone(values[1], isGiven: hasZone, name, code: 40533)
        else { return .null }
        return body(LocalTime(zone.local(milliseconds: instant)))
      }
    }
  }

  @Sendable
  private static func dateToString(_ operands: Operands, _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    let format = operands["format"]
    if operands.has("format"), !ExpressionLibrary.isNull(format) {
      guard let text = format?.text else {
        throw .server(
          18533,
          "$dateToString requires that 'format' be a string, found: "
            + ExpressionLibrary.typeName(format))
      }
      try DateFormat.check(text)
    }
    let zone = try ExpressionLibrary.zone(
      operands["timezone"], isGiven: operands.has("timezone"), "$dateToString")
    if ExpressionLibrary.isNull(operands["date"]) {
      return operands.has("onNull") ? operands["onNull"] : .null
    }
    guard let zone, !operands.has("format") || !ExpressionLibrary.isNull(format) else {
      return .null
    }
    let instant = try ExpressionLibrary.instant(operands["date"])
    let usual = "%Y-%m-%dT%H:%M:%S.%LZ"
    return .string(try DateFormat.text(instant, format?.text ?? usual, zone))
  }

  @Sendable
  private static func dateFromString(_ operands: Operands, _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    let text = operands["dateString"]
    let zone = try ExpressionLibrary.zone(
      operands["timezone"], isGiven: operands.has("timezone"), "$dateFromString")
    if let format = operands["format"], !format.isNull {
      guard let text = format.text else {
        throw .server(
          40684, "$dateFromString requires that 'format' be a string, found: \(format.type.name)")
      }
      try DateFormat.check(text, isForParsing: true)
    }
    if ExpressionLibrary.isNull(text) {
      return operands.has("onNull") ? operands["onNull"] : .null
    }
    if operands.has("format"), ExpressionLibrary.isNull(operands["format"]) { return .null }
    guard let zone else { return .null }
    do throws(EngineError) {
      guard let text = text?.text else {
        throw .server(
          .conversionFailure,
          "$dateFromString requires that 'dateString' be a string, found: "
            + ExpressionLibrary.typeName(text))
      }
      return .date(
        try DateReader.parse(
          text, format: operands["format"]?.text, zone: operands.has("timezone") ? zone : nil))
    } catch {
      guard operands.has("onError"), error.code == ErrorCode.conversionFailure.name else {
        throw error
      }
      return operands["onError"]
    }
  }

  @Sendable
  private static func dateToParts(_ operands: Operands, _: ExpressionScope)
    throws(EngineError) -> BSONValue?
  {
    guard
      let zone = try ExpressionLibrary.zone(
        operands["timezone"], isGiven: operands.has("timezone"), "$dateToParts")
    else { return .null }
    var isISO = false
    if operands.has("iso8601") {
      if ExpressionLibrary.isNull(operands["iso8601"]) { return .null }
      guard case .bool(let value)? = operands["iso8601"] else {
        throw .server(
          40521,
          "iso8601 must evaluate to a bool, found "
            + ExpressionLibrary.typeName(operands["iso8601"]))
      }
      isISO = value
    }
    if ExpressionLibrary.isNull(operands["date"]) { return .null }
    let time = LocalTime(zone.local(milliseconds: try ExpressionLibrary.instant(operands["date"])))
    let clock: [(String, BSONValue)] = [
      ("hour", .integer(time.hour)), ("minute", .integer(time.minute)),
      ("second", .integer(time.second)), ("millisecond", .integer(time.millisecond)),
    ]
    let day: [(String, BSONValue)] =
      isISO
      ? [
        ("isoWeekYear", .integer(time.isoWeek.year)), ("isoWeek", .integer(time.isoWeek.week)),
        ("isoDayOfWeek", .integer(time.isoDayOfWeek)),
      ]
      : [
        ("year", .integer(time.date.year)), ("month", .integer(time.date.month)),
        ("day", .integer(time.date.day)),
      ]
    return .document(BSONDocument(day + clock))
  }

  @Sendable
  private static func conversion(_ parser: ExpressionParser, _ value: BSONValue)
    throws(EngineError) -> Expression
  {
    let (input, target, onError, onNull, format) = try parser.arguments(value, of: "$convert") {
      (options) throws(EngineError) in
      (
        try parser.parse(options.required("input")), try parser.parse(options.required("to")),
        try parser.parse(ifPresent: options.value("onError")),
        try parser.parse(ifPresent: options.value("onNull")),
        try parser.parse(ifPresent: options.value("format"))
      )
    }
    if target.isConstant, let type = target.constantValue, !type.isNull, type.document == nil {
      _ = try Conversion.type(type)
    }
    let isStored = parser.context.parsesStoredDefinition
    return Expression { (scope) throws(EngineError) in
      let value = try input.evaluate(scope)
      var to = try target.evaluate(scope)
      var subtype = 0
      if let document = to?.document {
        (to, subtype) = try Options.read(document, of: "$convert.to", errors: .custom()) {
          (options) throws(EngineError) in
          (options.required("type"), try options.wholeNumber("subtype") ?? 0)
        }
      }
      guard let value, !value.isNull else {
        guard let onNull else { return .null }
        return try onNull.evaluate(scope)
      }
      guard let to, !to.isNull else { return .null }
      let type = try Conversion.type(to)
      do throws(EngineError) {
        return try Conversion.convert(
          value, to: type, subtype: UInt8(clamping: subtype), format: try format?.evaluate(scope),
          isStored: isStored)
      } catch {
        guard let onError, error.code == ErrorCode.conversionFailure.name else { throw error }
        return try onError.evaluate(scope)
      }
    }
  }
}
