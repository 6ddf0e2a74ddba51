import EngineAPI

/// Implements the built-in `Date`, using the environment's clock and the UTC time zone.
extension Realm {
  private static func time(_ call: Invocation) throws(ScriptError) -> Double {
    guard case .date(let time)? = call.this.object?.content else {
      throw call.realm.typeError("this is not a Date object.")
    }
    return time
  }

  private var now: Double { Double(nowMilliseconds) }

  func addDateMethods(to prototype: ScriptObject) {
    addDateGetters(to: prototype)
    addDateSetters(to: prototype)
    addMethods(to: prototype, Self.dateTexts)
    addClass(
      "Date", 7, to: prototype,
      { call throws(ScriptError) in
        let realm = call.realm
        guard call.newTarget != nil else {
          return .string("\(DateText.day(realm.now)) \(DateText.timeOfDay(realm.now))")
        }
        let date = realm.date(try realm.time(from: call))
        date.prototype = try realm.prototype(of: call, default: realm.prototype(.date))
        return .object(date)
      },
      statics: [
        "now": { call in .number(call.realm.now) },
        "parse": { call throws(ScriptError) in
          .number(DateText.time(of: try call.realm.text(of: call[0])))
        },
        "UTC": { call throws(ScriptError) in .number(DateText.time(try call.realm.numbers(call))) },
      ])
  }

  private func numbers(_ call: Invocation) throws(ScriptError) -> [Double] {
    var numbers: [Double] = []
    for value in call.arguments { numbers.append(try number(of: value)) }
    return numbers
  }

  /// The time value for the arguments of `new Date(…)`.
  private func time(from call: Invocation) throws(ScriptError) -> Double {
    switch call.count {
    case 0: return now
    case 1:
      if case .date(let time)? = call[0].object?.content { return time }
      let value = try primitive(of: call[0], prefers: .none)
      if case .string(let text) = value { return DateText.time(of: text) }
      return DateText.clipped(try number(of: value))
    default: return DateText.time(try numbers(call))
    }
  }

  private func addDateGetters(to prototype: ScriptObject) {
    let parts: [(String, @Sendable (DateText.Parts) -> Int)] = [
      ("FullYear", { $0.year }), ("Month", { $0.month }), ("Date", { $0.day }),
      ("Day", { $0.weekday }), ("Hours", { $0.hour }), ("Minutes", { $0.minute }),
      ("Seconds", { $0.second }), ("Milliseconds", { $0.millisecond }),
    ]
    for (name, part) in parts {
      for prefix in ["get", "getUTC"] {
        let getter = function(prefix + name) { call throws(ScriptError) in
          let time = try Self.time(call)
          return .number(time.isNaN ? .nan : Double(part(DateText.Parts(time))))
        }
        prototype.defineNonEnumerable(prefix + name, .object(getter))
      }
    }
    addMethods(
      to: prototype,
      [
        "getTime": { call throws(ScriptError) in .number(try Self.time(call)) },
        "valueOf": { call throws(ScriptError) in .number(try Self.time(call)) },
        "getTimezoneOffset": { _ in .number(0) },
        "getYear": { call throws(ScriptError) in
          let time = try Self.time(call)
          return .number(time.isNaN ? .nan : Double(DateText.Parts(time).year - 1900))
        },
        "setTime": { call throws(ScriptError) in
          let time = DateText.clipped(try call.realm.number(of: call[0]))
          call.this.object?.content = .date(time)
          return .number(time)
        },
      ])
  }

  private func addDateSetters(to prototype: ScriptObject) {
    // The index of each setter's first argument among the fields year, month, day, hour, …
    let setters = [
      ("FullYear", 0), ("Month", 1), ("Date", 2), ("Hours", 3), ("Minutes", 4), ("Seconds", 5),
      ("Milliseconds", 6),
    ]
    for (name, firstField) in setters {
      for prefix in ["set", "setUTC"] {
        let setter = function(prefix + name) { call throws(ScriptError) in
          let time = try Self.time(call)
          let now = DateText.Parts(time.isNaN ? 0 : time)
          var parts = [
            now.year, now.month, now.day, now.hour, now.minute, now.second, now.millisecond,
          ].map(Double.init)
          // A setter accepts the fields from its own through the day, or through the milliseconds.
          for index in 0..<min(max(call.count, 1), (firstField < 3 ? 3 : 7) - firstField) {
            parts[firstField + index] = try call.realm.number(of: call[index])
          }
          let changed = time.isNaN && firstField > 0 ? .nan : DateText.time(parts, isYearFull: true)
          call.this.object?.content = .date(changed)
          return .number(changed)
        }
        prototype.defineNonEnumerable(prefix + name, .object(setter))
      }
    }
  }

  /// Creates a date formatting method, which returns `Invalid Date` for NaN.
  private static func text(_ write: @escaping (Double) -> String) -> NativeFunction {
    { call throws(ScriptError) in
      let time = try time(call)
      return .string(time.isNaN ? "Invalid Date" : write(time))
    }
  }

  private static func localeText(_ method: String, hasDate: Bool, hasTime: Bool) -> NativeFunction {
    { call throws(ScriptError) in
      try text(try LocaleDate(call, method, hasDate: hasDate, hasTime: hasTime).text)(call)
    }
  }

  private static var dateTexts: KeyValuePairs<String, NativeFunction> {
    [
      "toISOString": { call throws(ScriptError) in
        let time = try time(call)
        if time.isNaN { throw call.realm.rangeError("Invalid time value") }
        return .string(DateText.iso(time))
      },
      "toJSON": { call throws(ScriptError) in
        let time = try time(call)
        return time.isNaN ? .null : .string(DateText.iso(time))
      },
      "toString": text { "\(DateText.day($0)) \(DateText.timeOfDay($0))" },
      "toDateString": text(DateText.day), "toTimeString": text(DateText.timeOfDay),
      "toUTCString": text(DateText.utc), "toGMTString": text(DateText.utc),
      "toLocaleString": localeText("toLocaleString", hasDate: true, hasTime: true),
      "toLocaleDateString": localeText("toLocaleDateString", hasDate: true, hasTime: false),
      "toLocaleTimeString": localeText("toLocaleTimeString", hasDate: false, hasTime: true),
    ]
  }
}
