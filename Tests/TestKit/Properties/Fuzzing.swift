import EngineAPI
import Foundation
import POSIX
import Synchronization
import Testing

/// Runs a fuzzer on a large stack. If the process crashes, the seed is printed.
public enum Fuzzing {
  /// - Parameters:
  ///   - what: names the inputs in the log.
  ///   - seeds: how many to try, times `SEEDS`.
  ///   - run: counts its inputs, and returns a failure message or nil. The first failing seed ends
  ///     the test.
  public static func run(
    _ what: String, seeds: Int, sourceLocation: SourceLocation = #_sourceLocation,
    _ run: @escaping (inout SeededRandom, _ count: inout Int) throws -> String?
  ) {
    CrashReport.install()
    let failure = onLargeStack { loop(what, Effort.seeds(seeds), run) }
    if let failure {
      Issue.record(Comment(rawValue: failure), sourceLocation: sourceLocation)
    }
  }

  private static func loop(
    _ what: String, _ seeds: Range<UInt64>,
    _ run: (inout SeededRandom, _ count: inout Int) throws -> String?
  ) -> String? {
    var inputCount = 0
    for seed in seeds {
      CrashReport.seed.store(seed, ordering: .relaxed)
      var random = SeededRandom(seed: seed)
      do {
        if let wrong = try run(&random, &inputCount) { return "\(what), seed \(seed): \(wrong)" }
      } catch {
        return "\(what), seed \(seed): threw \(error)"
      }
    }
    print("fuzz: \(what): \(seeds.count) seeds, \(inputCount) inputs")
    return inputCount > 0 ? nil : "\(what): no input was tried"
  }

  /// Runs `body` on a large stack, because test threads have small stacks and debug builds use
  /// large frames.
  public static func onLargeStack<Result>(_ body: @escaping () -> Result) -> Result {
    // This is safe because the caller blocks until the thread finishes.
    nonisolated(unsafe) let work = body
    nonisolated(unsafe) var results: [Result] = []
    let done = DispatchSemaphore(value: 0)
    let thread = Thread {
      results.append(work())
      done.signal()
    }
    thread.stackSize = 64 << 20
    thread.start()
    done.wait()
    return results[0]
  }
}

/// Prints the seed that was running when the process crashed.
private enum CrashReport {
  static let seed = Atomic<UInt64>(0)

  static func install() {
    for kind in [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGABRT, SIGFPE] {
      signal(kind) { number in
        CrashReport.write()
        signal(number, SIG_DFL)
        raise(number)
      }
    }
  }

  /// Prints the seed without allocating or locking, because the process is crashing.
  private static func write() {
    let words: StaticString = "\nfuzz: crashed with seed "
    writeBytes(UnsafeRawPointer(words.utf8Start), words.utf8CodeUnitCount)
    withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 32) { digits in
      var rest = seed.load(ordering: .relaxed)
      var index = 31
      digits[index] = UInt8(ascii: "\n")
      repeat {
        index -= 1
        digits[index] = UInt8(ascii: "0") + UInt8(rest % 10)
        rest /= 10
      } while rest > 0
      writeBytes(UnsafeRawPointer(digits.baseAddress)?.advanced(by: index), 32 - index)
    }
  }

  private static func writeBytes(_ bytes: UnsafeRawPointer?, _ count: Int) {
    if let bytes { _ = systemWrite(2, bytes, count) }
  }
}

private func systemWrite(_ file: Int32, _ bytes: UnsafeRawPointer, _ count: Int) -> Int {
  write(file, bytes, count)
}
