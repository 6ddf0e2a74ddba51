import EngineAPI
import JavaScript

/// The constructors of BSON types, such as `ObjectId()`, `NumberLong("5")` and `UUID()`.
extension Shell {
  /// The prototype of a BSON type, created on first use.
  func prototype(_ type: BSONClass) -> ScriptObject {
    if let known = classes[type] { return known }
    let made = ScriptObject(in: realm)
    classes[type] = made
    realm.addMethods(to: made, Self.scalarMethods)
    realm.addMethods(
      to: made,
      ["toJSON": { [unowned self] call throws(ScriptError) in try script(Self.scalar(call).json) }])
    switch type {
    case .objectID: realm.addMethods(to: made, Self.objectIDMethods)
    case .long, .int32, .double, .decimal: realm.addMethods(to: made, Self.numberMethods)
    case .binary: realm.addMethods(to: made, Self.binaryMethods)
    default: break
    }
    realm.addClass(
      type.rawValue, 1, to: made,
      { [unowned self] call throws(ScriptError) in
        scalar(try value(of: type, call))
      }, statics: statics(of: type))
    return made
  }

  private func statics(of type: BSONClass) -> KeyValuePairs<String, NativeFunction> {
    let convert: NativeFunction = { [unowned self] call throws(ScriptError) in
      guard call.count <= 1 else {
        throw realm.unsupported(
          "only one argument is supported when converting to \(type.rawValue)")
      }
      return scalar(try value(of: type, call))
    }
    switch type {
    case .objectID: return objectIDStatics
    case .binary: return binaryStatics
    case .long:
      return [
        "fromString": convert, "fromNumber": convert, "fromInt": convert, "fromBigInt": convert,
      ]
    case .decimal: return ["fromString": convert]
    default: return [:]
    }
  }

  /// Constructor names, including the aliases of the legacy shell and mongosh.
  static let classNames: [String: BSONClass] = [
    "ObjectId": .objectID, "ObjectID": .objectID, "Long": .long, "NumberLong": .long,
    "Int32": .int32, "NumberInt": .int32, "Double": .double, "NumberDouble": .double,
    "Decimal128": .decimal, "NumberDecimal": .decimal, "Binary": .binary, "Timestamp": .timestamp,
    "MinKey": .minKey, "MaxKey": .maxKey, "Code": .code, "BSONSymbol": .symbol,
    "BSONRegExp": .regex,
  ]

  private static func scalar(_ call: Invocation) throws(ScriptError) -> BSONScalar {
    guard let scalar = call.this.object?.host as? BSONScalar else {
      throw call.realm.typeError("this method needs a BSON value")
    }
    return scalar
  }

  private static var scalarMethods: KeyValuePairs<String, NativeFunction> {
    [
      "toString": { call throws(ScriptError) in
        let receiver = try scalar(call)
        switch (receiver.value, call[0]) {
        case (_, .undefined), (.objectID, .string("hex")): return .string(receiver.plainText)
        case (.binary(let bytes, _), .string("hex")): return .string(Hexadecimal.text(of: bytes))
        case (.binary(let bytes, _), .string("base64")): return .string(Base64.text(of: bytes))
        case (.binary(let bytes, _), .string("utf8")), (.binary(let bytes, _), .string("utf-8")):
          return .string(String(decoding: bytes, as: UTF8.self))
        case (.int64, .number(let radix)) where (2...36).contains(radix),
          (.int32, .number(let radix)) where (2...36).contains(radix):
          return .string(String(receiver.value.integer ?? 0, radix: Int(radix)))
        default: throw call.realm.unsupported("this argument of toString() is not supported")
        }
      },
      "valueOf": { call throws(ScriptError) in
        try scalar(call).primitive(in: call.realm) ?? call.this
      },
      "equals": { call throws(ScriptError) in
        let receiver = try scalar(call)
        if let other = call[0].object?.host as? BSONScalar {
          return .boolean(BSONOrder.compare(receiver.value, other.value) == 0)
        }
        switch (receiver.value, call[0].string) {
        case (.objectID(let id), let text?): return .boolean(ObjectID(text) == id)
        case (.binary(let bytes, 4), let text?):
          return .boolean(ExtendedJSONReader.uuid(text) == bytes)
        case (_, let text?): return .boolean(text == receiver.plainText)
        case _ where call[0].isNullish || !receiver.value.isNumber: return .boolean(false)
        default: return .boolean(try order(call) == 0)
        }
      },
    ]
  }

  // MARK: - ObjectId

  private static var objectIDMethods: KeyValuePairs<String, NativeFunction> {
    [
      "toHexString": { call throws(ScriptError) in .string(try scalar(call).plainText) },
      "getTimestamp": { call throws(ScriptError) in
        guard case .objectID(let id) = try scalar(call).value else { return .undefined }
        return .object(call.realm.date(Double(id.seconds) * 1000))
      },
    ]
  }

  private var objectIDStatics: KeyValuePairs<String, NativeFunction> {
    [
      "isValid": { call in
        let isID = (call[0].object?.host as? BSONScalar).map { scalar -> Bool in
          if case .objectID = scalar.value { true } else { false }
        }
        return .boolean(isID ?? (call[0].string.flatMap { ObjectID($0) } != nil))
      },
      "createFromHexString": { [unowned self] call throws(ScriptError) in
        scalar(try objectID(call[0]))
      },
      "createFromTime": { [unowned self] call throws(ScriptError) in
        let seconds = try call.realm.number(of: call[0])
        // As in the driver, the seconds are taken modulo 2^32, and NaN is 0.
        let time = UInt32(bitPattern: Realm.int32(seconds))
        return scalar(.objectID(ObjectID(high: UInt64(time) << 32, low: 0)))
      },
    ]
  }

  private func objectID(_ value: ScriptValue) throws(ScriptError) -> BSONValue {
    if value.isNullish { return .objectID(engine.makeObjectID()) }
    if let scalar = value.object?.host as? BSONScalar, case .objectID = scalar.value {
      return scalar.value
    }
    if case .string(let text) = value, let id = ObjectID(text) { return .objectID(id) }
    if case .number(let seconds) = value {
      let made = engine.makeObjectID()
      let time = UInt64(UInt32(clamping: Int64(max(0, min(seconds, 4_294_967_295)))))
      return .objectID(ObjectID(high: time << 32 | made.high & 0xFFFF_FFFF, low: made.low))
    }
    throw Self.bsonError(
      "input must be a 24 character hex string, 12 byte Uint8Array, or an integer", realm)
  }

  private static func bsonError(_ message: String, _ realm: Realm) -> ScriptError {
    realm.throwing(EngineError("BSONError", .usage, message), named: "BSONError")
  }

  // MARK: - Numbers

  private static var numberMethods: KeyValuePairs<String, NativeFunction> {
    [
      "toNumber": { call throws(ScriptError) in .number(try scalar(call).value.double ?? .nan) },
      "toInt": { call throws(ScriptError) in
        let value = try scalar(call).value
        let low = value.integer.map(Int32.init(truncatingIfNeeded:))
        return .number(Double(low ?? Realm.int32(value.double ?? 0)))
      },
      "toBigInt": { call throws(ScriptError) in
        guard let whole = try scalar(call).value.integer else {
          throw call.realm.rangeError("only an integer can be converted to a BigInt")
        }
        return .bigInteger(BigInteger(BigDecimal(String(whole).utf8) ?? .zero))
      },
      "add": { call throws(ScriptError) in try arithmetic(call) { $0.addingReportingOverflow($1) }
      },
      "subtract": { call throws(ScriptError) in
        try arithmetic(call) { $0.subtractingReportingOverflow($1) }
      },
      "multiply": { call throws(ScriptError) in
        try arithmetic(call) { $0.multipliedReportingOverflow(by: $1) }
      },
      "divide": { call throws(ScriptError) in
        try arithmetic(call, divides: true) { $0.dividedReportingOverflow(by: $1) }
      },
      "modulo": { call throws(ScriptError) in
        try arithmetic(call, divides: true) { $0.remainderReportingOverflow(dividingBy: $1) }
      },
      "compare": { call throws(ScriptError) in .number(Double(try order(call))) },
      "greaterThan": { call throws(ScriptError) in .boolean(try order(call) > 0) },
      "lessThan": { call throws(ScriptError) in .boolean(try order(call) < 0) },
      "isZero": { call throws(ScriptError) in .boolean(try scalar(call).value.double == 0) },
      "isNegative": { call throws(ScriptError) in
        .boolean((try scalar(call).value.double ?? 0) < 0)
      },
    ]
  }

  private static func order(_ call: Invocation) throws(ScriptError) -> Int {
    let receiver = try scalar(call).value
    var other = (call[0].object?.host as? BSONScalar)?.value
    if receiver.type == .int64 { other = .int64(try long(call[0], call.realm)) }
    if let other { return BSONOrder.compare(receiver, other).signum() }
    return BSONOrder.compare(receiver, .double(try call.realm.number(of: call[0]))).signum()
  }

  /// Converts as `Long.fromValue` does: a number is truncated and clamped, and NaN is 0.
  private static func long(_ value: ScriptValue, _ realm: Realm) throws(ScriptError) -> Int64 {
    if let whole = (value.object?.host as? BSONScalar)?.value.integer { return Int64(whole) }
    if value.string != nil || value.typeName == "bigint" {
      let text = try realm.text(of: value)
      guard let whole = Int64(text) else {
        throw bsonError("\(text) is not a 64-bit integer", realm)
      }
      return whole
    }
    let number = try realm.number(of: value).rounded(.towardZero)
    return Int64(exactly: number) ?? (number.isNaN ? 0 : number < 0 ? .min : .max)
  }

  /// Applies a 64-bit integer operation, wrapping on overflow.
  private static func arithmetic(
    _ call: Invocation, divides: Bool = false,
    _ apply: (Int64, Int64) -> (partialValue: Int64, overflow: Bool)
  ) throws(ScriptError) -> ScriptValue {
    guard case .int64(let receiver) = try scalar(call).value else {
      throw call.realm.typeError("this method needs a Long")
    }
    let other = try long(call[0], call.realm)
    if divides, other == 0 { throw bsonError("division by zero", call.realm) }
    let value = apply(receiver, other).partialValue
    guard let prototype = call.this.object?.prototype else { return .undefined }
    return .object(call.realm.object(of: BSONScalar(.int64(value)), prototype: prototype))
  }

  private static var binaryMethods: KeyValuePairs<String, NativeFunction> {
    [
      "length": { call throws(ScriptError) in
        guard case .binary(let bytes, _) = try scalar(call).value else { return .number(0) }
        return .number(Double(bytes.count))
      },
      "toUUID": { call throws(ScriptError) in
        if case .binary(let bytes, 4) = try scalar(call).value, bytes.count == 16 {
          return call.this
        }
        throw bsonError("only a Binary of subtype 4 can be converted to a UUID", call.realm)
      },
      "base64": { call throws(ScriptError) in
        guard case .binary(let bytes, _) = try scalar(call).value else { return .undefined }
        return .string(Base64.text(of: bytes))
      },
      "hex": { call throws(ScriptError) in
        guard case .binary(let bytes, _) = try scalar(call).value else { return .undefined }
        return .string(Hexadecimal.text(of: bytes))
      },
    ]
  }

  private var binaryStatics: KeyValuePairs<String, NativeFunction> {
    [
      "createFromBase64": { [unowned self] call throws(ScriptError) in
        scalar(try binary(try call.realm.text(of: call[0]), subtype: call[1]))
      },
      "createFromHexString": { [unowned self] call throws(ScriptError) in
        guard let bytes = Hexadecimal.bytes(of: Array(try call.realm.text(of: call[0]).utf8)) else {
          throw invalidInputError("invalid hexadecimal string")
        }
        return scalar(try binary(Base64.text(of: bytes), subtype: call[1]))
      },
    ]
  }

  func binary(_ text: String, subtype: ScriptValue) throws(ScriptError) -> BSONValue {
    guard let bytes = Base64.bytes(of: text) else {
      throw invalidInputError("invalid Base64 string")
    }
    let type = subtype.isNullish ? 0 : try realm.number(of: subtype)
    guard let type = UInt8(exactly: type) else {
      throw invalidInputError("the subtype must be between 0 and 255")
    }
    return .binary(bytes, subtype: type)
  }

  // Builds the BSON value for a constructor call.

  private func value(of type: BSONClass, _ call: Invocation) throws(ScriptError) -> BSONValue {
    let given = call[0]
    let scalar = given.object?.host as? BSONScalar
    switch type {
    case .objectID: return try objectID(given)
    case .long:
      if let whole = scalar?.value.integer { return .int64(Int64(whole)) }
      if given.string != nil || given.typeName == "bigint" {
        let text = try realm.text(of: given)
        guard let whole = Int64(text) else {
          throw invalidInputError("\(text) is not a 64-bit integer")
        }
        return .int64(whole)
      }
      let number = given.isNullish ? 0 : try realm.number(of: given)
      if case .boolean(true) = call[call[1].typeName == "boolean" ? 1 : 2] {
        throw realm.unsupported("an unsigned Long is not supported")
      }
      if case .number(let high) = call[1] {
        // The low and high 32 bits, as in the driver's `Long` constructor.
        return .int64(
          Int64(Int32(truncatingIfNeeded: Int64(exactly: high.rounded(.towardZero)) ?? 0)) << 32
            | Int64(
              UInt32(truncatingIfNeeded: Int64(exactly: number.rounded(.towardZero)) ?? 0)))
      }
      return .int64(try Self.long(.number(number), realm))
    case .int32:
      let number = given.isNullish ? 0 : try realm.number(of: given)
      return .int32(Int32(truncatingIfNeeded: Int64(exactly: number.rounded(.towardZero)) ?? 0))
    case .double: return .double(given.isNullish ? 0 : try realm.number(of: given))
    case .decimal:
      let text = given.isNullish ? "0" : try realm.text(of: given)
      guard let number = Decimal128(text) else {
        throw invalidInputError("\"\(text)\" is not a valid Decimal128 string")
      }
      return .decimal128(number)
    case .binary:
      return try binary(given.isNullish ? "" : try realm.text(of: given), subtype: call[1])
    case .timestamp: return try timestamp(call)
    case .minKey: return .minKey
    case .maxKey: return .maxKey
    case .code:
      let source =
        given.object?.isCallable == true ? try bson(given) : .javascript(try realm.text(of: given))
      guard case .object(let scope) = call[1], case .javascript(let code) = source else {
        return source
      }
      return .javascriptWithScope(code, scope: try document(scope))
    case .symbol: return .symbol(try realm.text(of: given))
    case .regex:
      let options = call[1].isNullish ? "" : try realm.text(of: call[1])
      return .regex(pattern: try realm.text(of: given), options: options)
    case .reference: return .null
    }
  }

  private func timestamp(_ call: Invocation) throws(ScriptError) -> BSONValue {
    func part(_ value: ScriptValue) throws(ScriptError) -> UInt32 {
      let number = value.isNullish ? 0 : try realm.number(of: value)
      guard let part = UInt32(exactly: number) else {
        throw invalidInputError("the parts of a Timestamp must be between 0 and 4294967295")
      }
      return part
    }
    if let scalar = call[0].object?.host as? BSONScalar, case .int64(let word) = scalar.value {
      return .timestamp(BSONTimestamp(UInt64(bitPattern: word)))
    }
    if case .object(let object) = call[0] {
      let seconds = try part(try realm.get(object, "t"))
      return .timestamp(
        BSONTimestamp(seconds: seconds, increment: try part(try realm.get(object, "i"))))
    }
    return .timestamp(BSONTimestamp(seconds: try part(call[0]), increment: try part(call[1])))
  }
}
