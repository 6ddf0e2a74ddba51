import EngineAPI
import RegularExpressions

/// A broker user account.
final class User {
  static let guestName = "guest"

  let name: String
  /// The salt and hash, in the format of RabbitMQ's definitions.
  var passwordHash: [UInt8]
  var tags: [String]
  /// The user's permissions, keyed by virtual host name.
  var permissions: NameTable<Permissions> = [:]

  init(name: String, passwordHash: [UInt8], tags: [String] = []) {
    self.name = name
    self.passwordHash = passwordHash
    self.tags = tags
  }
}

/// The patterns of resource names that a user may configure, write to and read from.
struct Permissions {
  /// The kind of access to a resource.
  enum Action {
    case configure, write, read
  }

  let configure: NamePattern
  let write: NamePattern
  let read: NamePattern

  func allows(_ action: Action, _ name: String) throws(EngineError) -> Bool {
    switch action {
    case .configure: try configure.matches(name)
    case .write: try write.matches(name)
    case .read: try read.matches(name)
    }
  }

  static func all() throws(EngineError) -> Permissions {
    let pattern = try NamePattern(".*")
    return Permissions(configure: pattern, write: pattern, read: pattern)
  }
}

/// A regular expression over resource names, used by permissions and policies.
struct NamePattern: Sendable {
  let text: String
  /// The compiled pattern, or nil for `.*`, which matches every name.
  private let expression: PCREPattern?

  /// - Throws: `usage` if the text is not a valid regular expression.
  init(_ text: String) throws(EngineError) {
    self.text = text
    guard text != ".*" else {
      expression = nil
      return
    }
    // An empty permission pattern grants no access.
    let source = text.isEmpty ? "^$" : text
    do throws(RegularExpressionError) { expression = try PCREPattern(source, .pcre) } catch {
      // A definition that an earlier release stored may have `\u0041` or an unbounded lookbehind.
      guard let stored = try? PCREPattern(source, .java) else {
        throw .usage("'\(text)' is not a valid regular expression: \(error.message)")
      }
      expression = stored
    }
  }

  /// - Throws: 403 if matching reaches a limit.
  func matches(_ name: String) throws(EngineError) -> Bool {
    do throws(RegularExpressionError) {
      return try expression?.hasMatch(in: name, budget: nil) ?? true
    } catch { throw .amqp(.accessRefused, "pattern '\(text)' failed: \(error.message)") }
  }
}
