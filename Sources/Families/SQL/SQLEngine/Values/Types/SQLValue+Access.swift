/// Typed accessors for function arguments. The binder has coerced the arguments to the declared
/// types, so the payload always matches.
extension SQLValue {
  var boolean: Bool {
    guard case .bool(let value) = self else { preconditionFailure("expected a boolean") }
    return value
  }

  var integer: Int64 {
    guard case .int(let value) = self else { preconditionFailure("expected an integer") }
    return value
  }

  /// The integer as an `Int`, for use as a count or position.
  var position: Int { Int(integer) }

  var double: Double {
    guard case .double(let value) = self else { preconditionFailure("expected a double") }
    return value
  }

  var numeric: Numeric {
    guard case .numeric(let value) = self else { preconditionFailure("expected a numeric") }
    return value
  }

  var bytes: [UInt8] {
    guard case .text(let value) = self else { preconditionFailure("expected a text") }
    return value
  }

  var string: String { String(decoding: bytes, as: UTF8.self) }

  var interval: Interval {
    guard case .interval(let value) = self else { preconditionFailure("expected an interval") }
    return value
  }

  var timetz: TimeTZ {
    guard case .timetz(let value) = self else { preconditionFailure("expected a timetz") }
    return value
  }

  var bitString: BitString {
    guard case .bits(let value) = self else { preconditionFailure("expected a bit string") }
    return value
  }

  var json: JSONNode {
    guard case .jsonb(let value) = self else { preconditionFailure("expected a jsonb") }
    return value
  }

  var array: SQLArray {
    guard case .array(let value) = self else { preconditionFailure("expected an array") }
    return value
  }

  var range: SQLRange {
    guard case .range(let value) = self else { preconditionFailure("expected a range") }
    return value
  }

  var ranges: [SQLRange] {
    guard case .multirange(let value) = self else {
      preconditionFailure("expected a multirange")
    }
    return value
  }

  var record: SQLRecord {
    guard case .record(let value) = self else { preconditionFailure("expected a record") }
    return value
  }

  /// The value of an `oid`, or of an OID alias type such as `regclass`.
  var objectID: ObjectID { ObjectID(truncatingIfNeeded: integer) }
}
