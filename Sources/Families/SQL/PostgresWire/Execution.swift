import EngineAPI
import SQLEngine
import SQLSyntax
import Server
import Workbench

/// The execution of one statement, from reading its COPY data to sending its last row.
///
///     receiving (COPY FROM STDIN) ─► running ─► sending ─► ended
///
/// More rows are fetched from the engine only after the client has read the previous ones.
final class Execution {
  enum Progress {
    case waiting, needsInput, ended
    /// The Execute message's row limit was reached.
    case suspended
    case failed(EngineError)
  }

  private enum Stage {
    case receiving(CopyLoader)
    case running(PendingStatementResult)
    case sending(any RowSource)
    case ended
  }

  private unowned let handler: PostgreSQLHandler
  private let transfer: DataTransfer?
  private let formats: ResultFormats
  private let describesRows: Bool
  private var stage: Stage
  private var batch = RowBatch(columnCount: 0)
  private var row = 0
  private var sentCount = 0
  /// The rows sent for the current Execute, and its row limit (0 for no limit).
  private var (rowCount, rowCountMax) = (0, 0)
  /// The binary COPY header, held until the first row is sent.
  private var copyHeader: [UInt8] = []
  private var isInterrupted = false
  private var lastTag = "SELECT 0"
  /// The statement is the FETCH for an Execute, so it reports as the cursor's query.
  var isCursorPortal = false
  /// The portal was described as returning no rows, so those of a rule's SELECT are dropped.
  var expectsNoRows = false
  /// The columns that the client expects, if the statement may run under another catalog.
  var describedColumns: [Column]?

  init(
    _ statement: [UInt8], _ transfer: DataTransfer?, parameters: Parameters = .none,
    formats: ResultFormats = ResultFormats(), describesRows: Bool, of handler: PostgreSQLHandler
  ) {
    self.handler = handler
    self.transfer = transfer
    self.describesRows = describesRows
    self.formats = transfer?.isBinary == true ? ResultFormats(areBinary: [true]) : formats
    if let transfer, transfer.isIntoServer {
      MessageWriter.write(
        "G", columnCount: transfer.types.count, isBinary: transfer.isBinary,
        to: &handler.connection.output)
      stage = .receiving(CopyLoader(transfer))
    } else {
      stage = .running(handler.submit(transfer?.statement ?? statement, parameters, self.formats))
    }
  }

  var copyLoader: CopyLoader? { if case .receiving(let intake) = stage { intake } else { nil } }

  /// Stops sending rows.
  func interrupt() { isInterrupted = true }

  /// Whether the whole result has been sent.
  var hasEnded: Bool { if case .ended = stage { true } else { false } }

  /// Resumes sending rows for another Execute.
  /// - Parameter rowCountMax: the row limit; 0 for no limit.
  func resume(rowCountMax: Int) {
    (rowCount, self.rowCountMax) = (0, rowCountMax)
    if hasEnded { complete(Self.tag(lastTag, rowCount: 0)) }
  }

  func proceed() -> Progress {
    while true {
      switch stage {
      case .receiving(let intake):
        guard let result = intake.result else { return .needsInput }
        do throws(EngineError) {
          stage = .running(handler.submit(try intake.statement(try result.get(), handler.preparer)))
        } catch {
          handler.failTransaction()
          return fail(error)
        }
      case .running(let pending):
        guard let result = pending.result else { return .waiting }
        switch result {
        case .failure(let error): return fail(error)
        case .success(let outcome):
          if let error = begin(outcome) { return fail(error) }
        }
      case .sending(let source):
        do throws(EngineError) {
          if let progress = try send(source) { return progress }
        } catch { return fail(error) }
      case .ended:
        return .ended
      }
    }
  }

  private func fail(_ error: EngineError) -> Progress {
    stage = .ended
    return .failed(error)
  }

  /// Starts sending a statement's outcome.
  /// - Returns: an error if the protocol cannot represent the outcome.
  private func begin(_ outcome: Outcome) -> EngineError? {
    handler.write(notices: outcome.notices)
    switch outcome {
    case .tag(let tag, _):
      stage = .ended
      complete(tag)
    case .rows(let source) where expectsNoRows && Self.isWrite(source.tag):
      stage = .ended
      complete(source.tag ?? "")
    case .rows(let source):
      if let describedColumns, source.tag?.hasPrefix("SELECT") != false,
        source.columns.map(ResultColumn.init) != describedColumns.map(ResultColumn.init)
      {
        var error = EngineError.changedResultType()
        error.hint = "The snapshot has an earlier schema. Name the columns, or use a strong read."
        return error
      }
      stage = .sending(source)
      describe(source.columns)
    default:
      return EngineError(
        .featureNotSupported, .unsupported, "this statement is supported only at the prompt")
    }
    return nil
  }

  private static func isWrite(_ tag: String?) -> Bool {
    ["INSERT", "UPDATE", "DELETE"].contains { tag?.hasPrefix($0) == true }
  }

  private func describe(_ columns: [Column]) {
    if let transfer {
      MessageWriter.write(
        "H", columnCount: transfer.types.count, isBinary: transfer.isBinary,
        to: &handler.connection.output)
      if transfer.isBinary { copyHeader = CopyLoader.signature + Array(repeating: 0, count: 8) }
    } else if describesRows {
      // FETCH from a binary cursor chooses its own format.
      handler.write(columns, handler.preparer?.resultFormats ?? formats)
    }
  }

  /// Sends rows until the output buffer is full or the row limit is reached.
  /// - Returns: nil if the caller should continue.
  private func send(_ source: any RowSource) throws(EngineError) -> Progress? {
    let connection = handler.connection
    while row < batch.rowCount, rowCountMax == 0 || rowCount < rowCountMax {
      guard connection.hasRoom() else { return .waiting }
      send(&connection.output)
      (row, rowCount, sentCount) = (row + 1, rowCount + 1, sentCount + 1)
    }
    if rowCountMax > 0, rowCount == rowCountMax {
      // Send PortalSuspended without checking whether any rows remain.
      MessageWriter.write("s", to: &connection.output)
      return .suspended
    }
    if isInterrupted { throw EngineError(.queryCanceled, .interrupted, MessageWriter.cancelled) }
    if let next = try handler.session?.next(of: source) {
      (batch, row) = (next, 0)
      return nil
    }
    stage = .ended
    if transfer != nil { endTransfer(&connection.output) }
    var tag = source.tag ?? "SELECT \(sentCount)"
    if transfer?.isBinary == true { tag = "COPY \(sentCount)" }
    if isCursorPortal { tag = "SELECT \(sentCount)" }
    lastTag = tag
    complete(rowCount == sentCount ? tag : Self.tag(tag, rowCount: rowCount))
    return .ended
  }

  /// A tag counts only the rows of the Execute that it ends.
  private static func tag(_ tag: String, rowCount: Int) -> String {
    guard tag.last?.isNumber == true, let space = tag.lastIndex(of: " ") else { return tag }
    return "\(tag[..<space]) \(rowCount)"
  }

  private func send(_ output: inout [UInt8]) {
    guard let transfer else { return MessageWriter.write(row, of: batch, to: &output) }
    MessageWriter.write("d", to: &output) { body in
      if transfer.isBinary {
        body += copyHeader
        copyHeader = []
        batch.writeSizedCells(ofRow: row, to: &body)
      } else {
        body.append(contentsOf: batch.cell(row: row, column: 0) ?? [])
        body.append(0x0A)
      }
    }
  }

  private func endTransfer(_ output: inout [UInt8]) {
    if transfer?.isBinary == true {
      MessageWriter.write("d", to: &output) { $0 += copyHeader + [0xFF, 0xFF] }
    }
    MessageWriter.write("c", to: &output)
  }

  private func complete(_ tag: String) {
    if tag.isEmpty {
      MessageWriter.write("I", to: &handler.connection.output)
    } else {
      MessageWriter.write("C", tag, to: &handler.connection.output)
    }
  }
}
