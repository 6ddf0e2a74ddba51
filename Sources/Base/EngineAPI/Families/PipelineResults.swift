/// The results of the statements that one call of ``Session/execute(pipeline:into:)`` ran.
public struct PipelineResults {
  /// A statement that ran.
  public struct Statement {
    /// The offset in the input at which the statement ends.
    public let end: Int
    public let hasChangedData: Bool

    public init(end: Int, hasChangedData: Bool) {
      (self.end, self.hasChangedData) = (end, hasChangedData)
    }
  }

  public var statements: [Statement] = []
  /// One reply for each statement that succeeded.
  public var replies: [Reply] = []
  /// The error of the last statement, if it failed.
  public var error: EngineError?

  public init() {}

  /// Empties the results and keeps their memory.
  public mutating func removeAll() {
    statements.removeAll(keepingCapacity: true)
    replies.removeAll(keepingCapacity: true)
    error = nil
  }
}
