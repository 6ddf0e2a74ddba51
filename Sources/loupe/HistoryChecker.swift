import ConsistencyCheckers
import EngineAPI
import Shell

/// `loupe histories FILE…`: a verdict for each line, in the order of the lines.
struct HistoryChecker {
  let output: DescriptorOutput
  let errors: DescriptorOutput

  func judge(_ paths: [String]) -> ExitStatus {
    let files = DirectoryFiles(interrupt: Signals.interrupt)
    let budget = StatementBudget(interrupt: Signals.interrupt)
    var status = ExitStatus.ok
    for path in paths {
      let bytes: [UInt8]
      do throws(EngineError) { bytes = try files.contents(of: path, budget) } catch {
        errors.write("loupe: \(error.message)\n")
        return .cannotOpen
      }
      for (number, line) in bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
        .enumerated() where line.contains(where: { $0 > 0x20 })
      {
        do throws(EngineError) { try judge(Array(line)) } catch {
          errors.write("\(path):\(number + 1): \(error.message)\n")
          status = .statementFailed
        }
      }
    }
    return status
  }

  private func judge(_ line: [UInt8]) throws(EngineError) {
    let clock = SystemClock()
    let start = clock.monotonicNanoseconds
    let verdict = try Histories.judge(line)
    let microseconds = (clock.monotonicNanoseconds - start) / 1000
    let took = JSON.Member("microseconds", .int(microseconds))
    output.write(JSON.object(verdict + [took]).serialized() + "\n")
  }
}
