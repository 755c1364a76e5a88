"""The pages of bodies, seats and holders."""
