import EngineAPI
import Workbench

/// A parsed request line of the pipe protocol.
struct PipeRequest: Equatable {
  enum Body: Equatable {
    case text([UInt8])
    case words([[UInt8]])
  }

  /// The JSON text of the ID, as received; empty if there is none.
  var id: [UInt8] = Array("null".utf8)
  var family = ""
  var session = Workbench.mainSession
  var body = Body.text([])
  var parameters = Parameters.none

  /// The reason that a line is not a valid request.
  struct InvalidRequest: Error, Equatable {
    var message: String
    /// The request ID, if it could be parsed.
    var id: [UInt8]
  }

  init(parsing line: ArraySlice<UInt8>) throws(InvalidRequest) {
    let line = Array(line)
    if let usual = PipeRequest(fastPath: line) {
      self = usual
      return
    }
    let json: JSON
    do throws(JSON.SyntaxError) { json = try JSON(parsing: line) } catch {
      throw InvalidRequest(message: "\(error.message) (byte \(error.offset + 1))", id: id)
    }
    guard case .object(let members) = json else {
      throw InvalidRequest(message: "a request must be a JSON object", id: id)
    }
    if let id = json["id"] {
      self.id = []
      id.write(to: &self.id)
    }
    do throws(MemberError) { try read(members) } catch {
      throw InvalidRequest(message: error.message, id: id)
    }
  }

  private struct MemberError: Error { var message: String }

  private mutating func read(_ members: [JSON.Member]) throws(MemberError) {
    var bodyCount = 0
    for member in members {
      switch (member.name, member.value) {
      case ("id", _): break
      case ("family", .string(let name)): family = name
      case ("session", .string(let name)): session = name
      case ("text", .string(let text)):
        body = .text(Array(text.utf8))
        bodyCount += 1
      case ("args", .array(let words)):
        body = .words(try Self.words(words))
        bodyCount += 1
      case ("params", .array(let values)): parameters = .positional(values)
      case ("params", .object(let values)): parameters = .named(values)
      case ("params", .null): break
      case ("family", _), ("session", _), ("text", _):
        throw MemberError(message: "'\(member.name)' must be a string")
      case ("args", _): throw MemberError(message: "'args' must be an array of words")
      case ("params", _): throw MemberError(message: "'params' must be an object or an array")
      default: break
      }
    }
    guard !family.isEmpty else { throw MemberError(message: "'family' is missing") }
    guard bodyCount > 0 else { throw MemberError(message: "'text' or 'args' is missing") }
    guard bodyCount == 1 else {
      throw MemberError(message: "'text' and 'args' are mutually exclusive")
    }
    if case .words(let words) = body, words.isEmpty {
      throw MemberError(message: "'args' is empty")
    }
  }

  private static func words(_ words: [JSON]) throws(MemberError) -> [[UInt8]] {
    var result: [[UInt8]] = []
    result.reserveCapacity(words.count)
    for word in words {
      switch word {
      case .string(let text): result.append(Array(text.utf8))
      case .object(let members):
        guard members.count == 1, members[0].name == "base64",
          let text = members[0].value.stringValue
        else { throw MemberError(message: "an argument must be a string or {\"base64\": …}") }
        guard let bytes = Base64.bytes(of: text) else {
          throw MemberError(message: "an argument has invalid base64")
        }
        result.append(bytes)
      default: throw MemberError(message: "an argument must be a string or {\"base64\": …}")
      }
    }
    return result
  }
}
