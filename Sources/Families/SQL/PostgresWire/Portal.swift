import EngineAPI
import SQLEngine

/// A statement with its parameters, which Execute runs at once or some rows at a time.
///
/// The rows come either from the portal's own execution or from a cursor; see ``PortalHost``.
final class Portal {
  static let textFormats = ResultFormats(areBinary: [false])

  let text: [UInt8]
  let outline: StatementOutline
  let parameters: Parameters
  let formats: ResultFormats
  /// The engine has a cursor of the same name, and each Execute is a FETCH.
  var isCursor = false
  /// Set by the first Execute, unless the portal is a cursor.
  var execution: Execution?
  /// Whether the transaction or savepoint in which it was bound is still in effect.
  var isInEffect: (() -> Bool)?

  init(text: [UInt8], outline: StatementOutline, parameters: Parameters, formats: ResultFormats) {
    self.text = text
    self.outline = outline
    self.parameters = parameters
    self.formats = formats
  }

  /// The portal of a cursor that DECLARE or a function has opened.
  convenience init(cursorWith columns: [Column]) {
    self.init(
      text: [], outline: StatementOutline(columns: columns), parameters: .none,
      formats: Self.textFormats)
    isCursor = true
  }

  func hasResult(_ columns: [Column]?) -> Bool {
    columns?.map(ResultColumn.init) == outline.columns?.map(ResultColumn.init)
  }
}

/// A Bind that opens a cursor, which may have to wait for locks.
final class PortalOpening: Activity {
  private unowned let handler: PostgreSQLHandler
  private let portal: Portal
  private let name: String
  private let pending: PendingStatementResult

  init(
    _ portal: Portal, named name: String, _ pending: PendingStatementResult,
    of handler: PostgreSQLHandler
  ) {
    (self.portal, self.name, self.pending, self.handler) = (portal, name, pending, handler)
  }

  func proceed() -> ActivityProgress {
    switch pending.result {
    case nil: return .waiting
    case .failure(let error): handler.fail(error)
    case .success(let outcome):
      handler.write(notices: outcome.notices)
      portal.isCursor = true
      handler.finishBind(portal, named: name)
    }
    return .done
  }
}

/// Runs a portal for an Execute message.
final class PortalRun: Activity {
  private unowned let handler: PostgreSQLHandler
  private let portal: Portal
  private let execution: Execution

  init(_ portal: Portal, named name: String, rowCountMax: Int, of handler: PostgreSQLHandler) {
    self.portal = portal
    self.handler = handler
    if portal.isCursor {
      execution = Execution(
        PortalText.fetch(name, rowCountMax: rowCountMax), nil, formats: portal.formats,
        describesRows: false, of: handler)
      execution.isCursorPortal = true
    } else {
      execution =
        portal.execution
        ?? Execution(
          portal.text, portal.outline.transfer, parameters: portal.parameters,
          formats: portal.formats,
          describesRows: false, of: handler)
      portal.execution = execution
      execution.expectsNoRows = portal.outline.columns == nil
      if handler.preparer?.isGateway == true { execution.describedColumns = portal.outline.columns }
    }
    execution.resume(rowCountMax: rowCountMax)
  }

  var copyLoader: CopyLoader? { execution.copyLoader }

  func interrupt() { execution.interrupt() }

  func proceed() -> ActivityProgress {
    switch execution.proceed() {
    case .waiting: return .waiting
    case .needsInput: return .needsInput
    case .ended, .suspended: return .done
    case .failed(let error):
      handler.fail(error, in: portal.isCursor ? [] : portal.text)
      return .done
    }
  }
}
