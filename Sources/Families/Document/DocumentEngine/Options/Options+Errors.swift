import EngineAPI

extension Options {
  /// A MongoDB error code, written as a number or a name.
  package struct Code: ExpressibleByIntegerLiteral, Sendable {
    package static let badValue = Code(ErrorCode.badValue.rawValue)
    package static let failedToParse = Code(ErrorCode.failedToParse.rawValue)
    package static let typeMismatch = Code(ErrorCode.typeMismatch.rawValue)
    package static let invalidOptions = Code(ErrorCode.invalidOptions.rawValue)

    private let number: Int

    package init(_ number: Int) { self.number = number }

    package init(integerLiteral number: Int) { self.number = number }

    func error(_ message: String, hint: String? = nil) -> EngineError {
      ErrorCode(rawValue: number).map { .server($0, message, hint: hint) }
        ?? .server(number, message, hint: hint)
    }
  }

  /// The error codes and wording with which a command, stage or operator rejects its options.
  package struct Errors: Sendable {
    /// MongoDB's generated parsers: commands and the newer stages. Null counts as absent.
    package static let standard = Errors(
      noun: nil, unknownCode: 40415, notObjectCode: .typeMismatch, missingCode: 40414,
      wrongTypeCode: .typeMismatch)

    /// MongoDB's hand-written parsers, each of which has its own codes. Null is a wrong type.
    /// - Parameter noun: the word in "Unrecognized parameter to $map: x".
    package static func custom(
      noun: String = "parameter", unknown: Code = .failedToParse, notObject: Code = .failedToParse,
      missing: Code = .failedToParse, wrongType: Code = .failedToParse
    ) -> Errors {
      Errors(
        noun: noun, unknownCode: unknown, notObjectCode: notObject, missingCode: missing,
        wrongTypeCode: wrongType)
    }

    fileprivate var noun: String?
    package var unknownCode: Code
    package var notObjectCode: Code
    package var missingCode: Code
    package var wrongTypeCode: Code

    var treatsNullAsAbsent: Bool { noun == nil }

    func unknown(_ owner: String, _ name: String, hint: String?) -> EngineError {
      unknownCode.error(
        noun.map { "Unrecognized \($0) to \(owner): \(name)" }
          ?? "BSON field '\(owner).\(name)' is an unknown field.", hint: hint)
    }

    func notObject(_ owner: String, _ type: BSONType) -> EngineError {
      notObjectCode.error(
        noun == nil
          ? "BSON field '\(owner)' is the wrong type '\(type.name)', expected type 'object'"
          : "\(owner) only supports an object as its argument, found \(type.name)")
    }

    func missing(_ owner: String, _ name: String, _ code: Code?) -> EngineError {
      (code ?? missingCode).error(
        noun.map { "Missing '\(name)' \($0) to \(owner)" }
          ?? "BSON field '\(owner).\(name)' is missing but a required field")
    }

    func wrongType(
      _ owner: String, _ name: String, _ type: BSONType, expected: String, _ code: Code?
    ) -> EngineError {
      (code ?? wrongTypeCode).error(
        noun.map { "\(owner) \($0) '\(name)' must be of type \(expected), found \(type.name)" }
          ?? "BSON field '\(owner).\(name)' is the wrong type '\(type.name)', expected type"
          + " '\(expected)'")
    }
  }
}
