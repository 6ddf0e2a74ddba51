import EngineAPI
import Workbench

/// Why a line of a script or a lesson has failed.
package struct LineFailure: Equatable, Sendable {
  /// A check, such as `\race`, has found a violation.
  static let violation = LineFailure(codes: ["violated"], needsName: false)
  /// A check has tested nothing.
  static let untested = LineFailure(codes: ["untested"], needsName: true)

  /// The names of the error: its code, and then an HTTP status or another spelling.
  package var codes: [String]
  /// Whether a mistake in the line could cause it, as with a syntax error or an unknown name. Such
  /// a failure shows nothing about the data.
  package var needsName: Bool
  /// Whether the statement has a result that reports the failure, such as an HTTP response.
  package var isInResult = false

  /// The code that its mark must have; nil if `!` is enough.
  var requiredCode: String? { needsName ? codes.first : nil }
}

extension LineFailure {
  /// The error of a command, whose words name options, files, nodes and the family's objects.
  init(ofCommand error: EngineError, in family: Family?) {
    let isTypo =
      error.isSyntaxOrName || ["usage", "file", "cluster"].contains(error.code)
      || family?.shellSupport.isTypo(error) == true
    self.init(codes: [error.code], needsName: isTypo)
  }
}

/// The `! ` or `!(CODE) ` before a line that must fail.
package struct FailureMark: Equatable, Sendable {
  /// Nil for any failure that does not need a name.
  package var code: String?

  package init(code: String? = nil) { self.code = code }

  /// Reads the mark at the start of a line.
  package init?(startOf line: some Collection<UInt8>) {
    if line.starts(with: "! ".utf8) { return }
    let name = line.dropFirst(2).prefix { ASCII.isWord($0) || ".-".utf8.contains($0) }
    guard line.starts(with: "!(".utf8), !name.isEmpty,
      line.dropFirst(2 + name.count).starts(with: ") ".utf8)
    else { return nil }
    code = String(decoding: name, as: UTF8.self)
  }

  package var text: String { code.map { "!(\($0)) " } ?? "! " }

  package func accepts(_ failure: LineFailure) -> Bool {
    code.map(failure.codes.contains) ?? !failure.needsName
  }

  /// Why the result of the marked line is not the expected one.
  /// - Parameter failure: nil if the line has succeeded.
  package func mismatch(_ failure: LineFailure?) -> EngineError {
    let start = "this line is marked with `\(text.dropLast())`, but "
    guard let actual = failure?.codes.first else { return .usage(start + "did not fail") }
    let advice = "To expect this failure, write `!(\(actual))`."
    return .usage(
      start + "failed with \(actual)",
      hint: code == nil
        ? "`!` does not accept a syntax error, an unknown name or an incomplete check. " + advice
        : advice)
  }
}

/// A marked line that is running, or whose statement is blocked.
struct ExpectedFailure {
  var mark: FailureMark
  var location: ScriptLocation?
  /// Whether the line has failed, or will be judged when its statement ends.
  var isSettled = false
}
