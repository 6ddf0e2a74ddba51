import Core
import RegularExpressions

/// Somebody who may connect.
final class User {
  static let guestName = "guest"

  let name: String
  /// Salt and hash, as RabbitMQ's definitions have them.
  var passwordHash: [UInt8]
  var tags: [String]
  /// By virtual host.
  var permissions: [String: Permissions] = [:]

  init(name: String, passwordHash: [UInt8], tags: [String] = []) {
    self.name = name
    self.passwordHash = passwordHash
    self.tags = tags
  }
}

/// Which names a user may configure, write to and read from.
struct Permissions {
  /// What is done to a resource.
  enum Action {
    case configure, write, read
  }

  let configure: NamePattern
  let write: NamePattern
  let read: NamePattern

  func allows(_ action: Action, _ name: String) -> Bool {
    switch action {
    case .configure: configure.matches(name)
    case .write: write.matches(name)
    case .read: read.matches(name)
    }
  }

  static func all() throws(EngineError) -> Permissions {
    let pattern = try NamePattern(".*")
    return Permissions(configure: pattern, write: pattern, read: pattern)
  }
}

/// A regular expression that names are held against, of permissions and policies.
struct NamePattern: Sendable {
  let text: String
  /// Nil where every name matches.
  private let expression: RegularExpression?

  /// - Throws: `usage` for what is no regular expression.
  init(_ text: String) throws(EngineError) {
    self.text = text
    guard text != ".*" else {
      expression = nil
      return
    }
    var options = RegularExpression.Options()
    options.flavor = .perl
    // An empty pattern of a permission lets nothing through.
    let pattern = Array((text.isEmpty ? "^$" : text).utf8)
    do throws(RegularExpressionFault) {
      expression = try RegularExpression(pattern, options)
    } catch {
      let reason = if case .invalid(let words) = error { ": \(words)" } else { "" }
      throw .usage("'\(text)' is no regular expression\(reason)")
    }
  }

  func matches(_ name: String) -> Bool {
    guard let expression else { return true }
    // A search that takes too many steps lets nobody in.
    return (try? expression.matches(Array(name.unicodeScalars))) == true
  }
}
