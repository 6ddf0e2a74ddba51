/// A session's support for a protocol with prepared statements and binary values (sql). No member
/// changes data, so calls are not journaled.
public protocol Preparing: AnyObject {
  /// Where the statements of a text stand, without what ends them.
  /// - Throws: if one of several is wrong by its form: then none is to be run.
  func statements(in text: Span<UInt8>) throws(EngineError) -> [Range<Int>]
  /// What a statement takes and gives, as far as that is known before it runs.
  /// - Parameter types: of its parameters, by number; 0 for one that the statement tells itself.
  func outline(of statement: Span<UInt8>, parameterTypes types: [UInt32]) throws(EngineError)
    -> StatementOutline
  /// The columns of an open cursor; nil if there is none of the name.
  func columns(ofCursor name: String) -> [Column]?
  /// A statement that has been prepared under a name; nil if there is none.
  func preparedStatement(named name: String) -> PreparedText?
  /// A parameter as the family's statements take it.
  /// - Parameter isBinary: it came in the protocol's binary form, and not as text.
  func text(of value: Span<UInt8>, type: UInt32, isBinary: Bool) throws(EngineError) -> String
  /// How a driver wants the values of the next results; nil for how people read them.
  var resultForms: ResultForms? { get set }
  var transactionState: TransactionState { get }
  /// Whether canceling the running or blocked statement would discard no change. Unlike the other
  /// members, this may be read while that statement is paused.
  var isOnlyReading: Bool { get }
  /// What the system calls the session's process.
  var processNumber: Int { get }
  func setting(_ name: String) -> String?
  /// The settings that the session has been given: while these stay the same, all do.
  var givenSettings: [String: String] { get }
}

/// Whether a transaction block is open.
public enum TransactionState: Sendable {
  case none, open
  /// A statement of it has failed: only its end is heard.
  case failed
}

/// Which columns of a result are wanted in the protocol's binary form.
public struct ResultForms: Equatable, Sendable {
  /// None for text alone, one for all columns, or one a column.
  public var areBinary: [Bool]

  public init(areBinary: [Bool] = []) { self.areBinary = areBinary }

  /// Whether the values of a column are wanted so.
  public func isBinary(at column: Int) -> Bool {
    areBinary.count == 1 ? areBinary[0] : column < areBinary.count && areBinary[column]
  }
}

/// A statement as it was prepared.
public struct PreparedText: Equatable, Sendable {
  public var text: [UInt8]
  public var parameterTypes: [UInt32]

  public init(text: [UInt8], parameterTypes: [UInt32]) {
    (self.text, self.parameterTypes) = (text, parameterTypes)
  }
}

/// What is known of a statement before it runs.
public struct StatementOutline: Equatable, Sendable {
  /// By number, none of them 0.
  public var parameterTypes: [UInt32]
  /// Nil if it gives no rows.
  public var columns: [Column]?
  /// How it moves data between the client and the server; nil for most.
  public var transfer: DataTransfer?

  public init(
    parameterTypes: [UInt32] = [], columns: [Column]? = nil, transfer: DataTransfer? = nil
  ) {
    (self.parameterTypes, self.columns, self.transfer) = (parameterTypes, columns, transfer)
  }

  /// Of a text without a statement.
  public static let nothing = StatementOutline()
}

/// A statement whose data comes from the client or goes there beside the results (COPY).
public struct DataTransfer: Equatable, Sendable {
  public var isIntoServer: Bool
  public var isBinary: Bool
  /// Of the columns that are moved, by number.
  public var types: [UInt32]
  /// What is to be run. Where data comes in, its lines follow the statement. Where it goes out in
  /// binary, this gives the rows, and whoever asks puts them together.
  public var statement: [UInt8]

  public init(isIntoServer: Bool, isBinary: Bool, types: [UInt32], statement: [UInt8]) {
    self.isIntoServer = isIntoServer
    self.isBinary = isBinary
    self.types = types
    self.statement = statement
  }
}

/// A column as the system's own protocol describes it, by numbers of the system's catalog.
public struct ColumnNumbers: Equatable, Sendable {
  public var type: UInt32
  /// Bytes of a value; negative where they differ.
  public var sizeBytes: Int
  public var modifier: Int32
  /// The table that it is a column of, and its place there from 1; 0 where it is computed.
  public var table: UInt32
  public var place: Int

  public init(type: UInt32, sizeBytes: Int, modifier: Int32 = -1, table: UInt32 = 0, place: Int = 0)
  {
    (self.type, self.sizeBytes, self.modifier) = (type, sizeBytes, modifier)
    (self.table, self.place) = (table, place)
  }
}
