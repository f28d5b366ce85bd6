package dev.requorum.fabric8;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneRestorationWorld;
import dev.requorum.fabric8.controlplane.ControlPlaneWorld;
import dev.requorum.ports.kubernetes.ArmingContract;
import dev.requorum.ports.kubernetes.DiskReaderContract;
import dev.requorum.ports.kubernetes.EvictionWorld;
import dev.requorum.ports.kubernetes.PodEvictionContract;
import dev.requorum.ports.kubernetes.RestorationContract;
import dev.requorum.ports.kubernetes.RestorationWorld;
import dev.requorum.ports.kubernetes.VersionContract;
import dev.requorum.ports.kubernetes.VolumeReplacementContract;
import dev.requorum.ports.kubernetes.WorkloadContract;
import dev.requorum.ports.kubernetes.WorkloadWorld;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;

@DisplayName("The adapters keep the contracts of the ports on a real control plane")
class Fabric8ContractsTest {

  @Nested
  class Workloads extends WorkloadContract {
    @Override
    protected WorkloadWorld world() {
      return new ControlPlaneWorld();
    }
  }

  @Nested
  class Version extends VersionContract {
    @Override
    protected WorkloadWorld world() {
      return new ControlPlaneWorld();
    }
  }

  @Nested
  class Arming extends ArmingContract {
    @Override
    protected WorkloadWorld world() {
      return new ControlPlaneWorld();
    }
  }

  @Nested
  class VolumeReplacements extends VolumeReplacementContract {
    @Override
    protected WorkloadWorld world() {
      return new ControlPlaneWorld();
    }
  }

  @Nested
  class Evictions extends PodEvictionContract {
    @Override
    protected EvictionWorld world() {
      return new ControlPlaneWorld();
    }
  }

  @Nested
  class Restorations extends RestorationContract {
    @Override
    protected RestorationWorld world() {
      return new ControlPlaneRestorationWorld();
    }
  }

  @Nested
  class Readings extends DiskReaderContract {
    @Override
    protected Disks disks() {
      return new ControlPlaneRestorationWorld();
    }
  }

  @AfterEach
  void resumeControllers() {
    ControlPlane.shared().resumeControllers();
  }
}
