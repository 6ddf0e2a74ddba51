import EngineAPI
import EngineHost
import Workbench

/// A family's index and a session's name.
typealias SessionAddress = (family: Int, session: String)

/// A mode that takes every statement. The user's own engines then only split the input, and the
/// mode keeps the session that each line addresses.
protocol RoutingMode: Mode {
  /// Whether it keeps statements as they were written, to run them when it ends.
  var collectsStatements: Bool { get }
  /// The command that ends it in a script.
  var endingCommand: String { get }
  /// A workbench on which its statements run.
  var shownWorkbench: Workbench { get }
  /// The session that the prefix of the current line names.
  var route: SessionAddress? { get set }
  /// The session to which the next statement goes.
  var address: SessionAddress { get }

  /// Chooses the session for lines without a prefix.
  func select(_ address: SessionAddress)
  /// Ends the effect of a line's prefix.
  func endLine()
  /// The error for a command after a statement that needs one result at once, such as `\gexec`.
  func refusal(ofSending name: String) -> EngineError
}

/// Where a statement comes from, and where its result goes.
package struct StatementOrigin {
  /// Receives a statement's result instead of the output.
  typealias Consumer = (Outcome) throws(EngineError) -> Void

  package var session: HostedSession
  var location: ScriptLocation?
  /// Whether variables are left as they are.
  var isVerbatim = false
  /// The `\gset` or `\gx` after it, which a recording repeats.
  var sendingCommand: String?
  /// The argument of that `\gset`.
  var variablePrefix: String?
  var consumer: Consumer?
}

extension Workbench {
  /// A session's name as the prompt shows it, such as `kv/B`.
  func label(of address: SessionAddress) -> String {
    familyNames[address.family] + HostedSession.suffix(of: address.session)
  }

  var currentAddress: SessionAddress { (current.familyIndex, current.sessionName) }

  func address(labelled label: String) -> SessionAddress? {
    let family = label.prefix { $0 != "/" && $0 != "@" }
    guard let index = familyNames.firstIndex(of: String(family)) else { return nil }
    let name = label.dropFirst(family.count).drop { $0 == "/" }
    return (index, name.isEmpty ? Workbench.mainSession : String(name))
  }
}
