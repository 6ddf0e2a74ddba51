import EngineAPI

/// A disk wrapper that counts operations and injects faults.
///
///     // Every operation fails once.
///     for fault in 0..<cleanRun.operationCount {
///       let disk = FaultyDisk(MemoryDisk(), fault: .failing(at: fault))
///       …
///     }
///
/// It counts the operations that an engine uses: all of `DiskFile`, and all of `Disk` except
/// `image`, `restore` and `crash`, which only tests call.
public final class FaultyDisk: Disk {
  /// A fault to inject, with the zero-based number of the operation that triggers it.
  public enum Fault: Equatable, Sendable {
    /// One operation fails and has no effect. Later ones succeed.
    case failing(at: Int)
    /// This operation and all later ones fail.
    case failingFrom(Int)
    /// A write stores only its first half and returns an error. Any other operation simply fails.
    case tearing(at: Int)
    /// A write, truncate, sync or syncNames reports success but has no effect. Any other operation
    /// works normally.
    case losing(at: Int)
  }

  /// The active fault, or nil for none. It may be changed at any time.
  public var fault: Fault?
  /// The operations so far, in order, such as `write log-1`.
  public private(set) var operations: [String] = []
  /// Whether the fault has triggered.
  public private(set) var hasTriggered = false
  private let disk: any Disk

  public init(_ disk: any Disk, fault: Fault? = nil) {
    self.disk = disk
    self.fault = fault
  }

  public var operationCount: Int { operations.count }

  public func names() throws(DiskError) -> [String] {
    _ = try admit(.list, "")
    return try disk.names()
  }

  public func open(_ name: String, create: Bool) throws(DiskError) -> any DiskFile {
    _ = try admit(.open, name)
    return FaultyFile(try disk.open(name, create: create), name: name, of: self)
  }

  public func rename(_ name: String, to newName: String) throws(DiskError) {
    _ = try admit(.rename, name)
    try disk.rename(name, to: newName)
  }

  public func remove(_ name: String) throws(DiskError) {
    _ = try admit(.remove, name)
    try disk.remove(name)
  }

  public func syncNames() throws(DiskError) {
    if try admit(.syncNames, "") == .lost { return }
    try disk.syncNames()
  }

  public func image() throws(DiskError) -> DiskImage { try disk.image() }

  public func restore(_ image: DiskImage) throws(DiskError) { try disk.restore(image) }

  public func crash() throws(DiskError) { try disk.crash() }

  public func imageAfterCrash() throws(DiskError) -> DiskImage { try disk.imageAfterCrash() }

  /// The outcome of an operation that does not fail outright.
  enum Verdict {
    case done, torn, lost
  }

  /// Records an operation and determines its outcome.
  /// - Throws: `refused` if the fault fails this operation.
  func admit(_ operation: DiskError.Operation, _ name: String) throws(DiskError) -> Verdict {
    let number = operations.count
    operations.append(name.isEmpty ? operation.rawValue : "\(operation.rawValue) \(name)")
    switch fault {
    case .failing(let trigger) where trigger == number: throw refusal(operation, name)
    case .failingFrom(let trigger) where trigger <= number: throw refusal(operation, name)
    case .tearing(let trigger) where trigger == number:
      guard operation == .write else { throw refusal(operation, name) }
      hasTriggered = true
      return .torn
    case .losing(let trigger) where trigger == number:
      guard [.write, .truncate, .sync, .syncNames].contains(operation) else { return .done }
      hasTriggered = true
      return .lost
    default: return .done
    }
  }

  func refusal(_ operation: DiskError.Operation, _ name: String) -> DiskError {
    hasTriggered = true
    return DiskError(
      .refused, operation, file: name, reason: "operation \(operations.count - 1) fails on purpose")
  }
}

private final class FaultyFile: DiskFile {
  private let file: any DiskFile
  private let name: String
  private let disk: FaultyDisk

  init(_ file: any DiskFile, name: String, of disk: FaultyDisk) {
    self.file = file
    self.name = name
    self.disk = disk
  }

  var sizeBytes: Int {
    get throws(DiskError) {
      _ = try disk.admit(.size, name)
      return try file.sizeBytes
    }
  }

  func read(at offset: Int, count: Int) throws(DiskError) -> [UInt8] {
    _ = try disk.admit(.read, name)
    return try file.read(at: offset, count: count)
  }

  func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(DiskError) {
    switch try disk.admit(.write, name) {
    case .done: try file.write(bytes, at: offset)
    case .lost: break
    case .torn:
      let half = UnsafeRawBufferPointer(rebasing: bytes[..<(bytes.count / 2)])
      try file.write(half, at: offset)
      throw disk.refusal(.write, name)
    }
  }

  func truncate(toSizeBytes size: Int) throws(DiskError) {
    if try disk.admit(.truncate, name) == .lost { return }
    try file.truncate(toSizeBytes: size)
  }

  func sync() throws(DiskError) {
    if try disk.admit(.sync, name) == .lost { return }
    try file.sync()
  }
}
