import EngineAPI
import SQLEngine

/// A statement with its parameters, which Execute runs at once or some rows at a time.
///
/// The rows come either from the portal's own execution or from a cursor; see ``PortalHost``.
final class Portal {
  static let textForms = ResultForms(areBinary: [false])

  let text: [UInt8]
  let outline: StatementOutline
  let parameters: Parameters
  let forms: ResultForms
  /// The engine has a cursor of the same name, and each Execute is a FETCH.
  var isCursor = false
  /// Set by the first Execute, unless the portal is a cursor.
  var execution: Execution?
  /// Whether the transaction or savepoint in which it was bound is still in effect.
  var isInEffect: (() -> Bool)?

  init(text: [UInt8], outline: StatementOutline, parameters: Parameters, forms: ResultForms) {
    self.text = text
    self.outline = outline
    self.parameters = parameters
    self.forms = forms
  }

  /// The portal of a cursor that DECLARE or a function has opened.
  convenience init(cursorWith columns: [Column]) {
    self.init(
      text: [], outline: StatementOutline(columns: columns), parameters: .none,
      forms: Self.textForms)
    isCursor = true
  }

  func hasResult(_ columns: [Column]?) -> Bool {
    columns?.map(ResultColumn.init) == outline.columns?.map(ResultColumn.init)
  }
}

/// A Bind that opens a cursor, which may have to wait for locks.
final class PortalOpening: Activity {
  private unowned let dialogue: PostgreSQLHandler
  private let portal: Portal
  private let name: String
  private let answer: PendingAnswer

  init(
    _ portal: Portal, named name: String, _ answer: PendingAnswer, of dialogue: PostgreSQLHandler
  ) {
    (self.portal, self.name, self.answer, self.dialogue) = (portal, name, answer, dialogue)
  }

  func proceed() -> ActivityProgress {
    switch answer.result {
    case nil: return .waits
    case .failure(let error): dialogue.fail(error)
    case .success(let outcome):
      dialogue.write(notices: outcome.notices)
      portal.isCursor = true
      dialogue.finishBind(portal, named: name)
    }
    return .done
  }
}

/// Runs a portal for an Execute message.
final class PortalRun: Activity {
  private unowned let dialogue: PostgreSQLHandler
  private let portal: Portal
  private let execution: Execution

  init(_ portal: Portal, named name: String, rowCountMax: Int, of dialogue: PostgreSQLHandler) {
    self.portal = portal
    self.dialogue = dialogue
    if portal.isCursor {
      execution = Execution(
        PortalText.fetch(name, rowCountMax: rowCountMax), nil, forms: portal.forms,
        describesRows: false, of: dialogue)
      execution.isCursorPortal = true
    } else {
      execution =
        portal.execution
        ?? Execution(
          portal.text, portal.outline.transfer, parameters: portal.parameters, forms: portal.forms,
          describesRows: false, of: dialogue)
      portal.execution = execution
    }
    execution.resume(rowCountMax: rowCountMax)
  }

  var intake: CopyLoader? { execution.intake }

  func interrupt() { execution.interrupt() }

  func proceed() -> ActivityProgress {
    switch execution.proceed() {
    case .waits: return .waits
    case .listens: return .listens
    case .ended, .suspended: return .done
    case .failed(let error):
      dialogue.fail(error, in: portal.isCursor ? [] : portal.text)
      return .done
    }
  }
}
